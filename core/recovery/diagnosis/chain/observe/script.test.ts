/** The filter of the script that observes a host, with this computer's sh and sed. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { observationScript } from "./script.ts";

const filtered = (...lines: string[]): string =>
  execFileSync("sh", ["-c", observationScript(false).replace(/^main .*$/m, "hide_secrets")], {
    input: lines.map((line) => `|${line}\n`).join(""),
    encoding: "utf8",
  });

describe.skipIf(process.platform !== "linux")("the script's filter", () => {
  it.each([
    "    client-key-data: hunter2",
    "    token: hunter2",
    '  password = "a hunter2"',
    '  auth = "hunter2"',
    '  authorization = "Basic hunter2"',
    "        secret: /hunter2=",
    "        value: hunter2",
    '"token":"hunter2"',
    String.raw`err="{\"token\":\"hunter2\"}"`,
    'Environment="K3S_TOKEN=hunter2"',
    "AWS_SECRET_ACCESS_KEY=hunter2",
    "--token hunter2",
    "HTTPS_PROXY=http://user:hunter2@proxy:3128",
    "    auth_pass hunter2",
    "    stats auth admin:hunter2",
    "    user admin insecure-password hunter2",
    "Bearer eyJhbGciOiJSUzI1NiIs.hunter2",
    "join with abcdef.hunter2hunter2ab",
    "container &Container{Env:[]EnvVar{EnvVar{Name:A,Value:hunter2}",
    "-----BEGIN RSA PRIVATE KEY-----\n|hunter2\n|-----END RSA PRIVATE KEY-----",
  ])("hides the secret in %s", (line) => {
    expect(filtered(line, "next")).toMatch(/^(?!.*hunter2).*hidden.*\|next\n$/s);
  });

  it.each([
    "    - --enable-bootstrap-token-auth=true",
    "    - --token-auth-file=/etc/tokens.csv",
    "    - --controllers=*,bootstrapsigner,tokencleaner",
    "    - --authorization-mode=Node,RBAC",
    "authorization:",
    "  --kubelet-client-key /etc/a.key",
    "    server: https://10.0.0.1:6443",
  ])("keeps the setting %s", (line) => expect(filtered(line)).toBe(`|${line}\n`));
});

it.skipIf(process.platform !== "linux")(
  "leaves out comments and unknown directives of HAProxy, and keeps their lines",
  () => {
    const directory = mkdtempSync(join(tmpdir(), "observe-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const shown = (name: string, text: string): string => {
      writeFileSync(join(directory, name), text);
      const script = observationScript(false).replace(/^main .*$/m, `settings_in ${name}`);
      return execFileSync("sh", ["-c", script], { cwd: directory, encoding: "utf8" });
    };
    expect(shown("a.yaml", '# hunter2\na: b # hunter2\nc: "d # e"\n')).toBe('#\na: b\nc: "d # e"\n');
    const config =
      "# hunter2\n  http-request set-header A hunter2\n  http-check send hdr A hunter2 uri /readyz\n  mode tcp\n";
    expect(shown("haproxy.cfg", config)).toBe("\n  http-request hidden\n  http-check send uri /readyz\n  mode tcp\n");
  },
);
