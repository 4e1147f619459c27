/** Tests the reason of the script in the check `others` of the drill `events-cluster`, with a stub of kubectl. */
import { fileURLToPath } from "node:url";
import { afterAll, expect, it } from "vitest";
import { runLines, smallWorld } from "../../userland/testing/small-world.ts";
import { DrillLibrary } from "../format/library.ts";
import type { ClusterInspector } from "./cluster-inspector.ts";
import { evaluate } from "./evaluate.ts";

const CAUSE = "The connection to the server m2:6443 was refused - did you specify the right host or port?";
const RETRY = `E0102 18:00:12.641000 17232 memcache.go:265] "Unhandled Error" err="couldn't get current server API group list"`;

const world = smallWorld({
  kubectl: (io) => {
    if (!io.argv.includes("https://m2:6443")) return Promise.resolve(0);
    io.stderr.write(`${RETRY}\n${RETRY}\n${CAUSE}\n`);
    return Promise.resolve(1);
  },
});
afterAll(() => world.remove());

it("names the cause when an API server is down, without kubectl's log lines", async () => {
  const library = new DrillLibrary(fileURLToPath(new URL("../../../resources/drills", import.meta.url)));
  const check = library.read("events-cluster", 1).checks.find(({ id }) => id === "others")!;
  const run: ClusterInspector["run"] = async (_host, line) => {
    const { code, out, err } = await runLines(world, line);
    return { status: code, out, err };
  };
  expect(await evaluate(check, { run } as ClusterInspector)).toEqual({
    passed: false,
    reason: `an API server does not return an object of the main cluster (m2: ${CAUSE})`,
  });
});
