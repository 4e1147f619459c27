/** `backup undo` without Kubernetes, whose script is run with a real shell and real etcd. */
import { dirname } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { quote } from "../../../core/base/text/shell-quote.ts";
import { ClusterProcesses } from "../../peers/harness/cluster-processes.ts";
import { havePeers, needsPeers, realEtcd, realEtcdctl } from "../../peers/harness/programs.ts";
import { outcomeOf } from "../../peers/harness/run.ts";
import { QUORUM_LAB } from "../../shell/quorum-lab.ts";

async function start() {
  const cluster = await ClusterProcesses.create();
  onTestFinished(() => cluster.end());
  await cluster.startNew([realEtcd!]);
  const endpoints = `--endpoints ${cluster.endpoints[0]}`;
  const env = { PATH: `${dirname(realEtcdctl!)}:${process.env["PATH"]}` };
  const functions = `e() { etcdctl ${endpoints} "$@"; }; undo() { ${quote(QUORUM_LAB)} backup undo copy -o undo.sh "$@"; }`;
  const sh = (script: string) => outcomeOf("sh", ["-c", `${functions}\n${script}`], { cwd: cluster.directory, env });
  return {
    sh,
    copy: () => sh(`cp -a ${quote(cluster.members[0]!.dataDir)} copy`),
    script: (flag = "") => sh(`sh undo.sh ${flag} ${endpoints}`),
    contents: async () => (await sh("e get --prefix ''")).stdout.trim().split("\n").join(" "),
  };
}

describe.skipIf(!havePeers)(`an undo of keys (${needsPeers})`, () => {
  it("reverts a range in one transaction, keeps a conflict, and can be tried, repeated and taken back", async () => {
    const { sh, copy, script, contents } = await start();
    const odd = quote(`/a/"$(x)' y`);
    await sh(`e put /a/1 good; e put ${odd} "it's é"; e put /b good; e put /c good
      e del --prefix /a/; e put /b bad; e put /c bad; e put /d bad
      e put /c later`);
    await copy();
    const { stdout } = await sh("undo --change 6..9 --delete-created");
    expect(stdout).toMatch(/Conflict, left alone: \/c\n.*\n.*"good"\n.*"bad"\n.*"later"\n/);
    const broken = await contents();
    expect((await script("--dry-run")).stdout).toContain("the comparisons hold");
    expect(await contents()).toBe(broken);
    expect([(await script()).code, (await script()).stdout]).toEqual([0, expect.stringContaining("already reverted")]);
    expect(await contents()).toBe(`/a/"$(x)' y it's é /a/1 good /b good /c later`);
    expect((await script("--take-back")).code).toBe(0);
    expect(await contents()).toBe(broken);
  });

  it("stops in another cluster, also if that has the same member IDs and a higher revision", async () => {
    const [own, other] = [await start(), await start()];
    await own.sh("e put /a good; e put /witness 1; e del /a");
    await own.copy();
    const { stdout: script } = await own.sh("undo --change 4 > /dev/null; cat undo.sh");
    const memberOf = async ({ sh }: typeof own) =>
      /"MemberID" : (\d+)/.exec((await sh("e get x -w fields")).stdout)![1]!;
    const refusal = async (text: string) => {
      const { code, stderr } = await other.sh(`printf %s ${quote(text)} > undo.sh`).then(() => other.script());
      return `${code} ${stderr}`;
    };
    expect(await refusal(script)).toMatch(/^1 .*the member that answers is not in the copy/);
    const twin = script.replace(await memberOf(own), await memberOf(other));
    expect(await refusal(twin)).toMatch(/^1 .*its revision 1 is lower/);
    await other.sh("for n in 1 2 3 4; do e put /witness $n; done");
    expect(await refusal(twin)).toMatch(/^1 .*lacks the copy's newest keys/);
    expect(await other.contents()).toBe("/witness 4");
    expect((await other.script("--unverified-cluster")).code).toBe(0);
    expect(await other.contents()).toBe("/a good /witness 4");
  });

  it("writes no key of a deletion if one of them has been written since the copy", async () => {
    const { sh, copy, script, contents } = await start();
    await sh("e put /a/1 good; e put /a/2 good; e del --prefix /a/");
    await copy();
    await sh("undo --change 4; e put /a/2 newer");
    expect(await script()).toMatchObject({ code: 1, stderr: expect.stringContaining("has changed since the copy") });
    expect(await contents()).toBe("/a/2 newer");
  });
});
