/** Checks that the hosts' programs report file errors as the real tools do, without Node messages or real paths. */
import { describe, expect, it } from "vitest";
import { missing, needs, sh } from "./quorum-lab.ts";

const LONG = "n".repeat(300);
const LINES = [
  ["sudo -u ann openssl dgst -sha256 secret", "secret: Permission denied"],
  ["sudo -u ann cfssl certinfo -cert secret", "open secret: permission denied"],
  ["sudo -u ann etcdutl snapshot restore secret", "Error: open secret: permission denied"],
  ["sudo -u ann kubectl --kubeconfig shut/config get pods", "error: stat shut/config: permission denied"],
  [
    "sudo -u ann haproxy -c -f shut/config",
    "[ALERT]    : Cannot open configuration file/directory shut/config : Permission denied",
  ],
  ["kubectl --kubeconfig shut get pods", 'error: error loading config file "shut": read shut: is a directory'],
  ["auger decode --file shut 2>&1 | head -1", "Error: read shut: is a directory"],
  [`echo '{"cert":"x"}' | cfssljson -bare none/ca`, "open none/ca.pem: no such file or directory"],
  [`scp secret m2:${LONG}/x`, `scp: ${LONG}/x: File name too long`],
] as const;

describe.skipIf(missing.length > 0)(`an inaccessible file${needs}`, { timeout: 90_000 }, () => {
  it("is reported as by the real tools", async () => {
    const files = "cd /tmp; useradd ann; mkdir -m 700 shut; touch shut/config; install -m 600 /etc/hosts secret";
    const { out } = await sh(
      [files, ...LINES.map(([line]) => `{ ${line}; } 2>&1 | tail -1`), ""].join("\n"),
      "--members",
      "2",
    );
    expect(out.trimEnd().split("\n")).toEqual(LINES.map(([, output]) => output));
  });
});
