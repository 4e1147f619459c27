import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { Readable } from "node:stream";
import { expect, it, onTestFinished } from "vitest";
import { plainAddressBook } from "../../base/platform/address-book.ts";
import { kubeApiserver } from "./run.ts";

const SIGNS = "--service-account-issuer=https://kubernetes --service-account-key-file=gone";

it.each([
  ...[
    "etcd-cafile",
    "client-ca-file",
    "requestheader-client-ca-file",
    "kubelet-client-certificate",
    "kubelet-certificate-authority",
  ].map((flag) => `--${flag}=gone`),
  ...["encryption-provider-config", "audit-policy-file", "token-auth-file"].map((flag) => `--${flag}=gone`),
  ...[
    "admission-control-config-file",
    "authentication-config",
    "authorization-config",
    "egress-selector-config-file",
    "oidc-ca-file",
  ].map((flag) => `--${flag}=gone`),
  "--proxy-client-cert-file=gone --proxy-client-key-file=gone",
  "--tls-sni-cert-key=gone,gone:example.com",
  "--etcd-certfile=gone --etcd-keyfile=gone",
  "--tls-cert-file=gone --tls-private-key-file=gone",
  `${SIGNS} --service-account-signing-key-file=gone`,
])("exits with an error that names a missing file: %s", async (flags) => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-apiserver-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  let printed = "";
  const output = { isTerminal: false, write: (data: Buffer | string) => void (printed += data.toString()) };
  const code = await kubeApiserver({
    argv: [
      "--etcd-servers=https://127.0.0.1:1",
      "--bind-address=127.0.0.1",
      "--secure-port=0",
      "--cert-dir=.",
      ...flags.split(" "),
    ],
    env: {},
    cwd: directory,
    stdin: Readable.from([]),
    stdinIsTerminal: false,
    stdout: output,
    stderr: output,
    path: (name) => resolve(directory, name),
    addressBook: plainAddressBook,
    signal: AbortSignal.timeout(3000),
  });
  expect([code, printed]).toEqual([1, expect.stringMatching(/^Error: .*gone.*\n$/)]);
});
