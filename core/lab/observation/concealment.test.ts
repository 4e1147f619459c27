/** Tests that a concealed lab gives no cause away: in its state, its recording, its commands or its shell. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { runScript } from "../../userland/script-runner.ts";
import { CapturingTerminal } from "../../userland/terminal.ts";
import { createLab, type Lab } from "../lab.ts";
import { fakeMembers } from "../testing/fake-members.ts";

const CAUSES = /fsync|isolated|unknown flag|cut:/;
const REFUSED = "not available while the drill hides its faults";

let directory: string;
let lab: Lab;

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "quorum-concealment-"));
  const { spawn } = fakeMembers();
  lab = await createLab({
    directory,
    name: "drill",
    members: 3,
    version: "1",
    clock: nodeClock,
    spawnMember: spawn,
    etcdProgram: "etcd",
    programs: {},
  });
  lab.faults.disk("m2", "slow-fsync", 250);
  lab.seen.feed.flush();
});
afterEach(async () => {
  await lab.close("discard");
  rmSync(directory, { recursive: true });
});

async function shell(line: string): Promise<string> {
  const terminal = new CapturingTerminal();
  await runScript(line, { world: lab.world, host: lab.machine("m1"), terminal }, new AbortController().signal);
  return `${terminal.stdout.toString()}${terminal.stderr.toString()}`;
}

async function recording(): Promise<string> {
  const { recorder, feed } = lab.seen;
  feed.flush();
  const segments = await Promise.all(recorder.span().segments.map(({ id }) => recorder.read(id)));
  return gunzipSync(Buffer.concat(segments)).toString();
}

describe("a concealed lab", () => {
  it("shows and records symptoms only, and everything again afterwards", async () => {
    expect(await recording()).toMatch(CAUSES);
    lab.seen.concealment.begin([]);
    lab.faults.isolate("m3");
    const text = "the API server failed with exit code 1: unknown flag";
    lab.seen.note({ host: "m1", kind: "service", text, tone: "bad" });
    const { state } = lab.snapshot();
    expect(state.lab.concealed).toBe(true);
    expect(state.timeline.map((event) => event.text)).toEqual(["the API server failed with exit code 1"]);
    expect(JSON.stringify(state) + (await recording())).not.toMatch(CAUSES);

    lab.seen.concealment.end();
    const revealed = lab.snapshot().state;
    expect([revealed.lab.concealed, revealed.faults.length]).toEqual([undefined, 5]);
    expect(revealed.timeline.map((event) => event.text)).toEqual([
      expect.stringContaining("fsync"),
      "m3 is isolated from all other hosts",
      text,
    ]);
  });

  it("does not list, heal or probe a hidden fault, but lets the learner undo their own", async () => {
    lab.seen.concealment.begin([]);
    for (const line of ["", "list", "heal", "undo slow-fsync:m2", "undo slow-fsync:m3", "slow-disk m2 1"])
      expect(await shell(`fault ${line}`)).toBe(`fault: ${REFUSED}\n`);
    await expect(lab.execute("fault.undo", { id: "slow-fsync:m2" })).rejects.toThrow(REFUSED);
    await expect(lab.execute("fault.partition", { side: ["m1", "m2", "m3"] })).rejects.toThrow(REFUSED);
    await lab.execute("fault.pace", { slowdown: 2 });
    expect(lab.world.faults.list().map(({ id }) => id)).toEqual(["slow-motion"]);
    await lab.execute("fault.heal", {});
    expect(lab.faults.active().map(({ id }) => id)).toEqual(["slow-fsync:m2"]);
  });

  it("allows the subcommand that a drill needs", async () => {
    lab.seen.concealment.begin(["heal"]);
    expect(await shell("fault list; fault heal")).toBe(`all faults are healed\nfault: ${REFUSED}\n`);
    expect(lab.faults.active()).toEqual([]);
  });
});
