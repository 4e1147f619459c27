/** Every secret in this file has HUSH in it, or is checked by its own text. */
import { generateKeyPairSync } from "node:crypto";
import { describe, expect, test } from "vitest";
import { TERMINAL_TAIL_CHARS } from "../recording/state.ts";
import { visibleText } from "../terminals/text.ts";
import { type Turn, typedSession } from "../testing/typed-session.ts";
import { SecretFinder } from "./secret-finder.ts";
import { TerminalSecrets } from "./terminal-secrets.ts";

const base64 = (text: string): string => Buffer.from(text).toString("base64");
const hidden = (chunks: readonly string[]): string => new TerminalSecrets(chunks, new SecretFinder()).hidden().join("");
const shown = async (...turns: Turn[]): Promise<string> => visibleText(hidden(await typedSession(turns))).text;

const TOKEN = "hush12.hush456789abhush";
const JWT = "eyJhbGciOiJSUzI1NiJ9.HUSHpayload.HUSH-signature_";
const KEY = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "sec1", format: "pem" });
const PEM = String(KEY);
const KEY_LINES = PEM.split("\n").slice(1, -2);
const manifest = (field: string, value: string): string =>
  `apiVersion: v1\n${field}:\n  a: ${value}\nkind: Secret\nmetadata:\n  name: db\n`;

describe("in the output of any command", () => {
  test.each([
    ["a bootstrap token", `TOKEN\n${TOKEN}   23h\n`],
    ["a JWT", `${JWT}\n`],
    ["etcd's token", "HUSHabcdefghHUSH.17\n"],
    ["the UI's token", `Quorum Lab: http://127.0.0.1:41234/#${"HUSH-_ab".repeat(4)}\n`],
    ["a password by its name", 'password: HUSH\n{"token":"HUSH a"}\nDB_PASS=HUSH\n'],
    ["a password in a URL", "https://bob:HUSH@m1:2379\n"],
    ["a header", "Authorization: Bearer HUSH\n"],
    ["a token that grep has colored", "hush12.\x1b[01;31mhush\x1b[m456789abhush\n"],
    ["a hyperlink's address", "\x1b]8;;https://example.invalid/HUSH\x07link\x1b]8;;\x07\n"],
    ["a Secret in YAML", manifest("stringData", "HUSH")],
    ["a Secret in JSON", '{\n  "data": {"a": "HUSH"},\n  "kind": "Secret"\n}\n'],
    ["a Secret as it is stored", "k8s\0\n\x0c\n\x02v1\x12\x06Secret\x12HUSH\n"],
    ["a key that openssl describes", "Private-Key: (256 bit)\npriv:\n  HUSH\n"],
  ])("%s is hidden", async (_, output) => {
    expect(hidden(await typedSession([["cat file", output]]))).not.toMatch(/hush/i);
  });

  test.each([
    ["a private key", PEM, KEY_LINES],
    ["the end of a private key", PEM.split("\n").slice(-3).join("\n"), KEY_LINES.slice(-1)],
    ["a private key in JSON", JSON.stringify({ key: PEM }), KEY_LINES],
    ["a kubeconfig's key", `    client-key-data: ${base64(PEM)}\n`, [base64(PEM).slice(60, 80)]],
    ["a wrapped key in Base64", `${base64(PEM).replace(/.{76}/g, "$&\n")}\n`, base64(PEM).match(/.{8,76}/g)!],
    ["a token in Base64", `${base64(TOKEN)}\n`, [base64(TOKEN).slice(4, 20)]],
    ["a token in Base64 twice", `a/${base64(base64(TOKEN))}\n`, [base64(base64(TOKEN)).slice(4, 20)]],
    ["a certificate key", `Using certificate key:\n${"0a".repeat(32)}\n`, ["0a0a0a"]],
  ])("%s is hidden", async (_, output, parts) => {
    const text = await shown(["cat file", output]);
    expect(parts.filter((part) => text.includes(part))).toEqual([]);
    expect(text).toContain("********");
  });
});

describe("a typed secret is hidden, also while it is typed and when it is printed later", () => {
  test.each([
    "kubectl create secret generic db --from-literal=a=HUSH1",
    "kubectl create secret generic db --from-literal a='HUSH1'",
    'kubectl create secret generic db --from-literal="a=HUSH1"',
    "kubectl create secret docker-registry db --docker-password HUSH1",
    "echo -n HUSH1 | kubectl create secret generic db --from-file=a=/dev/stdin",
    "A=HUSH1; kubectl create secret generic db --from-literal=a=$A",
    `kubectl patch secret db -p '{"stringData":{"a":"HUSH1"}}'`,
    `kubectl patch secret db -p "{\\"data\\":{\\"a\\":\\"${base64("HUSH1")}\\"}}"`,
    `kubectl patch secret db --type json -p '[{"op":"add","path":"/data/a","value":"${base64("HUSH1")}"}]'`,
    `kubectl apply -f - <<EOF\n${manifest("stringData", "HUSH1")}EOF`,
    `kubectl apply -f - <<EOF\n${manifest("stringData", "|\n    b: c\n    HUSH1")}EOF`,
    `kubectl apply -f - <<EOF\n${manifest("data", base64("HUSH1"))}EOF`,
    "etcdctl --user bob:HUSH1 get a",
    "etcdctl user add 'bob:HUSH1'",
    "etcdctl put /app/db-password HUSH1",
    "kubectl --token=HUSH1 get pods",
    "HUSH1\x01kubectl create secret generic db --from-literal=a=",
    "etcdctl --password HUSH1x\x7f get a",
  ])("%s", async (typed) => {
    const text = await shown([typed, "done\n"], ["cat file", `HUSH1 ${base64("HUSH1")} ${base64("a=HUSH1\n")}\n`]);
    expect(text).not.toMatch(/HU|SFVT|YT1I/);
    expect(text).toMatch(/(?:kubectl|etcdctl) .*\ndone\n.*cat file\n\*{5} \*{8} \*{12}\n/s);
  });

  test.each([
    ["is deleted again", [[`echo ${TOKEN}${"\x7f".repeat(23)}a`, "a\n"]]],
    ["is cancelled", [["kubeadm join --token hush12.hu\x03"]]],
    ["is not entered, and wraps", [[`kubeadm join m1:6443 --v=1 --x --token ${TOKEN}`]]],
    [
      "is recalled from the history",
      [
        [`echo ${TOKEN}`, ""],
        ["\x10\x0els", ""],
      ],
    ],
  ] satisfies [string, Turn[]][])("a token that %s", async (_, turns) => {
    expect(await shown(...turns)).not.toMatch(/hu|789/);
  });

  test("a value is hidden before the command that makes it a Secret", async () => {
    const encoded = base64("HUSH1");
    const text = await shown(
      ["echo -n HUSH1 | base64", `${encoded}\n`],
      [`kubectl apply -f - <<EOF\n${manifest("data", encoded)}EOF`, ""],
    );
    expect(text).not.toMatch(/HU|SFVT/);
    expect(text).toContain("echo -n ***** | base64\n********\n");
  });
});

describe("the output of a command that reads Secrets is hidden, and so are its values elsewhere", () => {
  test.each([
    ["kubectl get secret db -o yaml", manifest("data", base64("HUSH1"))],
    ["kubectl get secret db -o jsonpath={.data}", `{"a":"${base64("HUSH1")}"}`],
    ["kubectl get secret/db -ojsonpath={.data.a}", base64("HUSH1")],
    ["k get secrets db --template {{.data.a}} | base64 -d", "HUSH1"],
    ["etcdctl get /registry/secrets/default/db | strings | tail -1", "HUSH1\n"],
  ])("%s", async (typed, output) => {
    const text = await shown([typed, output], ["env", "A=HUSH1\n"]);
    expect(text).not.toMatch(/HU|SFVT/);
    expect(text).toContain(`${typed}\n[This output is hidden, because it may contain a Secret.]\n`);
  });

  test("also a value of many words", async () => {
    const value = "a HUSH of five words";
    const read = "kubectl get secret db -o jsonpath={.data.a} | base64 -d";
    expect(await shown([read, value], ["env", `A=${value}\n`])).not.toContain("HUSH");
  });

  test("also through a variable, and in a range of etcd's keys", async () => {
    const text = await shown(
      ["A=$(kubectl get secret db -o jsonpath={.data.a})", ""],
      ["echo $A", "HUSH1\n"],
      ["etcdctl get / --prefix | strings", "/registry/secrets/default/db\nHUSH2\n"],
    );
    expect(text).not.toContain("HUSH");
  });
});

test("output whose command is older than the recording is left out", async () => {
  const tail = "HUSH".padEnd(TERMINAL_TAIL_CHARS, "\n");
  expect(hidden([tail, ...(await typedSession([["ls", "a\n"]]))])).not.toContain("HUSH");
});

test.each([
  ["kubectl get secrets", "NAME   TYPE     DATA   AGE\ndb     Opaque   1      2s\n"],
  ["kubectl get secret db -o name", "secret/db\n"],
  ["etcdctl get /registry/secrets --prefix --keys-only", "/registry/secrets/default/db\n"],
  ["kubectl create configmap a --from-literal=color=blue", "configmap/a created\n"],
  ["kubeadm join m1:6443 --token $(kubeadm token create)", ""],
  [
    "kubectl get pod web -o yaml",
    "automountServiceAccountToken: false\nserviceAccountToken:\n  path: token\nsecretName: db\n" +
      "requiredDuringSchedulingIgnoredDuringExecution: {}\n/registry/validatingadmissionpolicybindings/Example1\n",
  ],
  ["etcdctl member list", "8e9e05c52164694d, started, m1, https://127.0.1.1:2380, https://127.0.1.1:2379, false\n"],
] satisfies Turn[])("%s is kept as it was typed and printed", async (typed, output) => {
  const chunks = await typedSession([[typed, output]]);
  expect(new TerminalSecrets(chunks, new SecretFinder()).hidden()).toEqual(chunks);
});
