/**
 * Deletes system directories of a running host as root. Its programs fail as they would in production, and the lab
 * keeps running.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { missing, needs, start } from "./quorum-lab.ts";

const SCRIPT = `
running() { crictl ps -q --name "$1" | grep -q .; }
until running etcd && running kube-scheduler; do sleep 0.2; done

# a common way to free disk space; a container still writes to its log when it stops
rm -rf /var/log/*
crictl logs "$(crictl ps -q --name etcd)" > /dev/null 2>&1; echo "logs are read: $?"
crictl stop "$(crictl ps -q --name etcd)" > /dev/null
until running etcd && grep -qrs "ready to serve" /var/log/pods; do sleep 0.2; done
ls /var/log/containers | grep -c ^etcd-

rm -rf /var/log; touch /var/log
crictl stop "$(crictl ps -q --name kube-scheduler)" > /dev/null
until journalctl -u kubelet | grep -q 'kube-scheduler.*CreateContainerError.*/var/log/pods'; do sleep 0.2; done
echo "the kubelet says why"

rm -rf /etc; touch /etc
while running etcd; do sleep 0.2; done
echo "no manifests, no pods"
rm -rf /tmp; touch /tmp
(cat <(echo a)) 2>&1 | grep -o "cannot make pipe.*"
sort -o /dev/null /tmp 2> /dev/null; cp /dev/null /tmp && echo "files are emptied"
rm -rf /*
echo alive
`;

describe.skipIf(missing.length > 0)(`a host whose system files are deleted${needs}`, () => {
  const labs = mkdtempSync(join(tmpdir(), "quorum-lab-wrecked-"));
  afterAll(() => rmSync(labs, { recursive: true, force: true }));
  const run = (...args: string[]) => start([...args, "--labs", labs]).finished;

  it("loses logs and pods, while its lab keeps running and can be reopened", async () => {
    expect(await run("lab", "create", "one", "--template", "kubeadm", "--members", "1")).toMatchObject({ code: 0 });
    expect(await run("sh", "--lab", "one", "-c", SCRIPT)).toMatchObject({
      code: 0,
      out: "logs are read: 0\n1\nthe kubelet says why\nno manifests, no pods\ncannot make pipe in /tmp: Not a directory\nfiles are emptied\nalive\n",
    });
    expect(await run("sh", "--lab", "one", "-c", "cat /etc/hostname")).toMatchObject({ code: 0, out: "m1\n" });
  });
});
