/** A unit can start a built-in program through a symbolic link, which is a common fix for a wrong ExecStart path. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { missing, needs, sh, start } from "../shell/quorum-lab.ts";

it.skipIf(missing.length > 0)(`starts the kubelet through a link, but not through a dangling one${needs}`, async () => {
  const labs = mkdtempSync(join(tmpdir(), "quorum-lab-link-"));
  onTestFinished(() => rmSync(labs, { recursive: true, force: true }));
  const create = ["lab", "create", "one", "--template", "kubeadm", "--members", "1", "--labs", labs];
  expect(await start(create).finished).toMatchObject({ code: 0 });
  const script = `
sed -i s#/usr/bin/kubelet#/usr/local/bin/kubelet# /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
systemctl daemon-reload
ln -s /opt/kubelet /usr/local/bin/kubelet
systemctl restart kubelet
journalctl -u kubelet | grep -m1 -o 'Failed to locate executable'
ln -sf /usr/bin/kubelet /usr/local/bin/kubelet
systemctl restart kubelet
for i in $(seq 100); do curl -sf localhost:10248/healthz && break; sleep 0.3; done
`;
  const { out, err } = await sh(script, "--labs", labs, "--lab", "one");
  expect(out, err).toBe("Failed to locate executable\nok");
});
