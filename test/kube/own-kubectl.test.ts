/**
 * Compares our kubectl with the real one, each against its own idle API server. The commands in typed-lines.txt must
 * produce the same output, exit codes, objects and kubeconfig.
 */
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { sorted } from "../../core/programs/kubectl/objects/json.ts";
import { scenario } from "../scenario.ts";
import { ApiServer, type KubectlResult, withoutTimes } from "./api-server.ts";
import { NEEDS_OUR_MINOR, NO_KUBECTL, OUR_MINOR, realKubectls } from "./real-kubectl.ts";

const kubectl = realKubectls.find(({ minor }) => minor === OUR_MINOR);
const lines = readFileSync(join(import.meta.dirname, "typed-lines.txt"), "utf8")
  .split("\n")
  .filter((line) => /^\w/.test(line));
const KINDS = "nodes,pods,services,configmaps,secrets,deployments,cronjobs,rolebindings,hpa";

const wordsOf = (line: string): string[] => line.match(/(?:'[^']*'|\S)+/g)!.map((word) => word.replaceAll("'", ""));

/** Removes the values that are specific to each server. */
const steady = (server: ApiServer, output: KubectlResult): string =>
  withoutTimes(output)
    // the real kubectl prints the fields of generated objects in the order of their Go types
    .replace(/^\{\n +"[^]*^\}$|(?<=^ +)\{".*\}$/gm, (json) => JSON.stringify(sorted(JSON.parse(json))))
    .replaceAll('"annotations":{},', "")
    // an object in Go syntax
    .replace(/ Printing more information for debugging[^]*/, "\n")
    .replace(/CLUSTER-IP +/, "CLUSTER-IP ")
    .replace(/(resource version to be 1, was) \d+/, "$1")
    .replaceAll(server.directory, "FOLDER")
    .replace(
      /\d{4}-\d\d-\d\dT[\d:]+(Z|[+-][\d:]+)|[\da-f]{8}-[\da-f-]{27}|127\.0\.0\.1:\d+|10\.96\.\d+\.\d+ *|kube-api-access-\w+/g,
      "…",
    );

/** Most lines write nothing, and listing the objects costs more than the lines do. */
const listed = new Map<ApiServer, { readonly revision: string; readonly objects: string }>();

async function objectsOf(server: ApiServer): Promise<string> {
  const revision = await server.revision();
  if (listed.get(server)?.revision !== revision) {
    const output = await server.own(["get", KINDS, "--field-selector=metadata.name!=kubernetes", "-o", "yaml"]);
    listed.set(server, { revision, objects: steady(server, output) });
  }
  return listed.get(server)!.objects;
}

async function left(server: ApiServer): Promise<string[]> {
  const config = join(server.directory, "new");
  const objects = await objectsOf(server);
  return [
    ...objects.split(/^- /m),
    existsSync(config) ? readFileSync(config, "utf8").replaceAll(server.directory, "FOLDER") : "",
  ];
}

describe.skipIf(kubectl === undefined)(`our own kubectl does what the real one does ${NEEDS_OUR_MINOR}`, () => {
  const servers = [new ApiServer(kubectl ?? NO_KUBECTL), new ApiServer(kubectl ?? NO_KUBECTL)] as const;
  const [real, own] = servers;
  beforeAll(async () => {
    for (const { directory } of servers) {
      cpSync(join(import.meta.dirname, "typed"), directory, { recursive: true });
      writeFileSync(join(directory, "ca.der"), Buffer.of(0x30, 0x82, 0xff));
    }
    await Promise.all(servers.map((server) => server.serve("--quorum-lab-controllers=false")));
  });
  afterAll(() => Promise.all(servers.map((server) => server.close())));

  it.each(["apply -k .", "get --kustomize=.", "kustomize ."])(
    "except for %s, which reports that it needs the real kubectl",
    async (line) => {
      expect(await own.own(wordsOf(line))).toMatchObject({
        stderr: expect.stringContaining("needs Kubernetes' own kubectl"),
        code: 1,
      });
    },
  );

  it("get --raw streams a watch", async () => {
    const argv = ["get", "--raw", "/api/v1/namespaces?watch=1"];
    const added = /^\{"type":"ADDED".*"name":"default".*\n/m;
    await expect.poll(real.follow(...argv), { timeout: 30_000 }).toMatch(added);
    expect(await own.own(argv, added)).toMatchObject({ stdout: expect.stringMatching(added), stderr: "" });
  });

  scenario("for a script of commands", 180_000, (step) => {
    let before: readonly string[][] = [[], []];
    for (const line of lines)
      step(line, async () => {
        const [theirs, ours] = await Promise.all([real.real(wordsOf(line)), own.own(wordsOf(line))]);
        const after = await Promise.all(servers.map(left));
        // compare only what this line changed, so that one failure does not fail all later lines
        const [wanted, changed] = after.map((objects, side) => [
          ...before[side]!.filter((one) => !objects.includes(one)).map((one) => /^ {4}name: .*/m.exec(one)?.[0]),
          ...objects.filter((one) => !before[side]!.includes(one)),
        ]);
        before = after;
        expect
          .soft([steady(own, ours), ours.code, ...changed!].join("\n"), line)
          .toBe([steady(real, theirs), theirs.code, ...wanted!].join("\n"));
      });
  });
});
