/** A lab on a small file system that really fills up. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { outcomeOf } from "../peers/harness/run.ts";
import { QUORUM_LAB, quorumLab } from "../shell/quorum-lab.ts";

const ISOLATED = ["--map-root-user", "--mount"];
const canMount = spawnSync("unshare", [...ISOLATED, "mount", "-t", "tmpfs", "none", tmpdir()]).status === 0;
const FULL = "lab: the computer's disk is full; this is not a simulated fault. Free some space on the disk of ";
const FREED = "lab: the computer's disk has space again";
const HEALTHY = "until etcdctl endpoint health > /dev/null 2>&1; do sleep 0.5; done";

/**
 * Takes every block and inode when the script prints "fill", and returns them when it prints "free". The script's
 * `read` waits for the lab's next notice about the disk.
 */
const DRIVER = `
mount -t tmpfs -o size=30m,nr_inodes=2000 none small && mkdir small/inodes && mkfifo answers || exit 2
"$@" < answers 2>&1 | while IFS= read -r line; do
  printf '%s\\n' "$line"
  case $line in
    fill) cat /dev/zero > small/big; n=0; while touch small/inodes/$n; do n=$((n + 1)); done ;;
    free) rm -r small/big small/inodes ;;
    "lab: the computer's disk"*) echo >&3 ;;
  esac 2> /dev/null
done 3> answers
du -sm small | cut -f1
`;

async function onSmallDisk(shape: readonly string[], script: string): Promise<string[]> {
  const cwd = mkdtempSync(join(tmpdir(), "quorum-full-disk-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const program = `"${process.execPath}" "${QUORUM_LAB}"`;
  const lab = `${program} lab create one --labs small ${shape.join(" ")} > /dev/null && exec ${program} sh --labs small --lab one -c "$0"`;
  const { stdout, stderr } = await outcomeOf(
    "unshare",
    [...ISOLATED, "sh", "-c", `mkdir small${DRIVER}`, "sh", "sh", "-c", lab, script],
    { cwd, env: { ...process.env, XDG_DATA_HOME: cwd }, limitMs: 280_000 },
  );
  expect(stderr).toBe("");
  return stdout.trimEnd().split("\n");
}

describe.skipIf(!canMount)("the computer's disk is full (needs unshare)", { timeout: 300_000 }, () => {
  it("the shell names the disk, and the member is repaired without filling it again", async () => {
    const lines = await onSmallDisk(
      ["--members", "1"],
      `etcdctl put before kept; head -c 300000 /dev/zero | tr '\\0' a > value
      echo fill; read
      etcdctl put torn < value > /dev/null 2>&1 || echo refused
      for n in $(seq 200); do logger "a line for the journal $n"; done; sleep 1
      echo free; read
      logger "after the gap"; systemctl restart etcd; ${HEALTHY}
      etcdctl get before --print-value-only; ls /var/lib/etcd/member/wal | grep -c broken`,
    );
    expect(lines.slice(0, -1)).toEqual([
      ...["OK", "fill", expect.stringContaining(FULL), "refused"],
      ...["free", FREED, "kept", "1"],
    ]);
    expect(Number(lines.at(-1))).toBeLessThan(10);
  });

  it("a lab that cannot be opened names the cause", async () => {
    const cwd = mkdtempSync(join(tmpdir(), "quorum-full-disk-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const script = 'mkdir small && mount -t tmpfs -o size=1m none small; cat /dev/zero > small/big 2> /dev/null; "$@"';
    const lab = [process.execPath, QUORUM_LAB, "sh", "--lab", "small/lab", "-c", "true"];
    const { code, stderr } = await outcomeOf("unshare", [...ISOLATED, "sh", "-c", script, "sh", ...lab], { cwd });
    expect([code, stderr]).toEqual([1, expect.stringContaining("the computer's disk is full")]);
  });

  it("a kubelet survives it, and starts its containers again", async () => {
    const lines = await onSmallDisk(
      ["--template", "kubeadm", "--members", "1"],
      `until kubectl get namespace default > /dev/null 2>&1; do sleep 0.5; done
      echo fill; read
      fault kill m1 > /dev/null 2>&1; systemctl restart kubelet
      until journalctl -u kubelet | grep -q CreateContainerError; do sleep 0.5; done
      echo free; read
      until kubectl get namespace default -o name 2> /dev/null; do sleep 0.5; done`,
    );
    expect(lines.slice(0, -1)).toEqual(["fill", expect.stringContaining(FULL), "free", FREED, "namespace/default"]);
  });
});

it("the fault of a full disk is not taken for the computer's disk", { timeout: 120_000 }, async () => {
  const script = "fault full-disk m1; etcdctl put a b --command-timeout=1s; journalctl -u etcd | grep -q 'no space'";
  const { code, stderr } = await quorumLab(["sh", "--members", "1", "-c", script]);
  expect([code, stderr]).toEqual([0, expect.not.stringContaining("computer's disk")]);
});
