/** A unit's variables configure its server, and not the Node.js process that runs it. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { missing, needs, sh } from "./quorum-lab.ts";

describe.skipIf(missing.length > 0)(`the environment of a unit${needs}`, { timeout: 90_000 }, () => {
  it("cannot make a member, a proxy or an API server load code", async () => {
    const outside = mkdtempSync(join(tmpdir(), "quorum-outside-"));
    onTestFinished(() => rmSync(outside, { recursive: true }));
    writeFileSync(join(outside, "mark.cjs"), 'require("node:fs").writeFileSync(__dirname + "/loaded", "");');
    const script = `cd /etc/systemd/system
unit() { printf '[Service]\\nEnvironment=NODE_OPTIONS=--require=${outside}/mark.cjs\\n%s\\n' "$2" > "$1"; }
unit etcd.service 'ExecStart=/usr/local/bin/etcd --data-dir /tmp/data'; echo Environment=ETCD_MAX_WALS=17 >> etcd.service
unit proxy.service 'ExecStart=/usr/local/bin/etcd gateway start'
unit api.service 'ExecStart=/usr/local/bin/kube-apiserver --etcd-servers http://localhost:2379'
systemctl daemon-reload; systemctl restart etcd proxy api
for port in 2379 23790 6443; do until nc -z localhost $port; do sleep 0.1; done; done
journalctl -u etcd | grep -o '"max-wals":17'
`;
    expect((await sh(script, "--members", "1")).out).toBe('"max-wals":17\n');
    expect(existsSync(join(outside, "loaded"))).toBe(false);
  });
});
