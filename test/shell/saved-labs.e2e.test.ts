/** `quorum-lab lab` and `quorum-lab sh --lab`, with real members. */
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { serveEndlessArchive } from "../../core/lab/testing/endless-archive.ts";
import { type Finished, missing, needs, start } from "./quorum-lab.ts";

describe.skipIf(missing.length > 0)(`labs on the command line${needs}`, { timeout: 240_000 }, () => {
  const base = mkdtempSync(join(tmpdir(), "quorum-saved-"));
  const library = join(base, "labs");
  const run = (...args: string[]): Promise<Finished> => start([...args, "--labs", library]).finished;
  afterAll(() => rmSync(base, { recursive: true, force: true }));

  it("an exported lab keeps its faults, which can be healed after the import", async () => {
    await run("lab", "create", "teacher", "--template", "tls");
    const prepare = `until etcdctl endpoint health --cluster; do sleep 0.2; done
      fault isolate m3; until etcdctl put late 2; do sleep 0.2; done; fault delete-data m2`;
    expect(await run("sh", "--lab", "teacher", "-c", prepare)).toMatchObject({ code: 0 });
    await run("lab", "save", "teacher", join(base, "broken.qlab"));
    await run("lab", "open", join(base, "broken.qlab"), "student");
    const look = `fault list | wc -l; ssh m2 'test -e /var/lib/etcd || echo deleted'; etcdctl get late --print-value-only
      # m3 would be ready if it had reached its peers while the lab started
      ssh m3 systemctl is-active etcd
      fault heal; ssh m2 'ls /var/lib/etcd/member/snap; systemctl restart etcd'
      for host in m2 m3; do until ssh $host etcdctl get late --print-value-only 2> /dev/null; do sleep 0.2; done; done`;
    const { out, err } = await run("sh", "--lab", "student", "-c", look);
    expect(out, err).toBe("5\ndeleted\n2\nactivating\nall faults are healed\ndb\n2\n2\n");
  });

  it("sh reports that it creates a lab, and an undo that would overwrite new data fails with the reason", async () => {
    const directory = join(base, "typo");
    const first = await run(
      "sh",
      "--lab",
      directory,
      "--members",
      "1",
      "-c",
      "etcdctl put precious data; systemctl stop etcd; fault delete-data m1",
    );
    expect(first.err).toBe(`lab: the lab "${directory}" does not exist; creating it in ${directory}\n`);
    const undo = "fault undo data-deleted:m1:1";
    const { out, err } = await run(
      "sh",
      "--lab",
      directory,
      "-c",
      `systemctl is-active etcd; systemctl start etcd; systemctl stop etcd; ${undo}; echo $?; fault list | cut -f1
      rm -r /var/lib/etcd; ${undo}; systemctl start etcd; etcdctl get precious --print-value-only`,
    );
    expect(out).toBe("inactive\n1\ndata-deleted:m1:1\nno active faults\ndata\n");
    expect(err).toMatch(/^fault: data-deleted:m1:1 cannot be undone: \/var\/lib\/etcd holds new data .*\n$/);
  });

  it.skipIf(process.platform === "win32")(
    "lab open prints no progress into a pipe, and removes the unpacked files on Ctrl-C",
    async () => {
      const [path, empty] = [join(base, "big.qlab"), join(base, "empty")];
      const served = serveEndlessArchive(path);
      const { child, finished } = start(["lab", "open", path, "--labs", empty]);
      await expect.poll(() => existsSync(join(empty, readdirSync(empty)[0]!, "big")), { timeout: 60_000 }).toBe(true);
      child.kill("SIGINT");
      expect(await finished).toMatchObject({
        code: 130,
        err: "quorum-lab: interrupted; nothing was changed\n",
      });
      expect(readdirSync(empty)).toEqual([]);
      await served;
    },
  );
});
