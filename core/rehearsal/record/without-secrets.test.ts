import { expect, test } from "vitest";
import { withoutSecrets } from "./without-secrets.ts";

const cleaned = (text: string, encoding: BufferEncoding = "utf8"): string =>
  Buffer.from(withoutSecrets(Buffer.from(text, encoding).toString("base64")), "base64").toString();

test.each([
  ["token: K10a::server:hunter2\ndata-dir: /k3s\n", "token: x\ndata-dir: /k3s\n"],
  ['agent-token: "hunter 2"\netcd-s3-secret-key: /hunter2\n', 'agent-token: ""\netcd-s3-secret-key: x\n'],
  [
    "user:\n  token: |\n    hunter2\n  client-key-data: hunter2\n  a: b",
    "user:\n  token: x\n  client-key-data: x\n  a: b",
  ],
  ["keys:\n- secret: hunter2\n  name: a", "keys:\n- secret: x\n  name: a"],
  ['{"token":"hunter2","data-dir":"/a"}', '{"token":"","data-dir":"/a"}'],
  ["- name: ETCD_ROOT_PASSWORD\n  value: hunter2\n", '- name: ETCD_ROOT_PASSWORD\n  value: ""\n'],
  ["ETCD_ROOT_PASSWORD=hunter 2\nETCD_NAME=a", "ETCD_ROOT_PASSWORD=x\nETCD_NAME=a"],
  ['Environment="K3S_TOKEN=hunter 2" "A=b"', 'Environment="K3S_TOKEN=x" "A=b"'],
  ["ExecStart=k3s --token hunter2 --agent-token='hunter 2' --a", "ExecStart=k3s --token x --agent-token=x --a"],
  ["    - --initial-cluster-token=hunter2\n    - --name=a", "    - --initial-cluster-token=x\n    - --name=a"],
  ['Environment=K3S_TOKEN="hunter 2" A=b', "Environment=K3S_TOKEN=x A=b"],
  ["datastore-endpoint: postgres://k3s:hunter2@db/k3s", "datastore-endpoint: postgres://x@db/k3s"],
  ["a\n-----BEGIN EC PRIVATE KEY-----\nhunter2\n-----END EC PRIVATE KEY-----\nb", "a\n\nb"],
  ["kind: Pod\n---\nkind: Secret\ndata: {a: hunter2}\n", "kind: Pod\n"],
  ["kind: EncryptionConfiguration\nresources: [hunter2]\n", ""],
])("the secret is taken out of %j", (text, expected) => {
  expect(cleaned(text)).toBe(expected);
  expect(cleaned(expected)).toBe(expected);
});

test("a file in UTF-16 is searched too", () => {
  expect(cleaned("\uFEFFtoken: hunter2\r\n", "utf16le")).toBe("token: x\n");
});

test("paths and switches stay", () => {
  const text =
    "--key-file=/a.key --token-auth-file=/b\r\nsecrets-encryption: true\nsecret:\n  secretName: a\nETCDCTL_KEY=/c";
  expect(cleaned(text)).toBe(text);
});
