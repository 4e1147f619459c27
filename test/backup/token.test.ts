/** With only the token, every command reads the Secrets of a K3s or RKE2 cluster whose key was rotated. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { TestChecks } from "../../core/recovery/backup/check/testing/checks.ts";
import { bootstrapWith, configOf, encrypted, secret } from "../../core/recovery/backup/check/testing/keys.ts";
import { realKubectl, realKubectls } from "../kube/real-kubectl.ts";
import { run } from "../peers/harness/run.ts";
import { QUORUM_LAB, quorumLab, quorumLabOrThrow, start } from "../shell/quorum-lab.ts";

const KEY = "aescbckey-2026-03-04T09:15:27Z";
const LONG = { timeout: 120_000 };
const checks = new TestChecks();
afterAll(() => checks.close());

const token = checks.file("K10ab::server:password\n");
const bootstrap = bootstrapWith("password", configOf("aescbc", 1, KEY));
const snapshot = (): Promise<string> => checks.cluster([bootstrap, encrypted(secret("a"), "aescbc", 1, KEY)]);

it.each([
  ["check", /Also keep: the K3s\/RKE2 server token\.\n[^]*09:15:27Z", which the token unlocks/],
  ["get secret a -o yaml", /password: czNjcmV0/],
  ["extract -n default", /password: czNjcmV0/],
  ["size", /secrets/],
])("%s", LONG, async (line, output) => {
  const [verb, ...args] = line.split(" ");
  expect((await quorumLabOrThrow(["backup", verb!, await snapshot(), ...args, "--token-file", token])).stdout).toMatch(
    output,
  );
});

it("diff reads the token once, so it can be a pipe", LONG, async () => {
  const script = '"$0" backup diff "$1" "$2" --json --token-file <(echo password)';
  const { stdout } = await run("bash", ["-c", script, QUORUM_LAB, await snapshot(), await snapshot()]);
  expect(JSON.parse(stdout)).toMatchObject({ changes: [], notCompared: [] });
});

it.skipIf(realKubectls.length === 0)("serve (needs kubectl)", LONG, async () => {
  const kubeconfig = join(checks.directory, "kubeconfig");
  const args = ["backup", "serve", await snapshot(), "--token-file", token, "--kubeconfig", kubeconfig];
  const server = start(args);
  onTestFinished(() => server.stop());
  await expect.poll(() => existsSync(kubeconfig), LONG).toBe(true);
  const { stdout } = await run(realKubectl.program, ["--kubeconfig", kubeconfig, "get", "--raw", "/api/v1/secrets"]);
  expect(stdout).toContain("czNjcmV0");
});

it.each([
  [undefined, "--token-file"],
  ["wrong", "warning: The token does not decrypt"],
  ["\n", "is empty"],
])("get with the token %j fails, and says why", LONG, async (text, message) => {
  const option = text === undefined ? [] : ["--token-file", checks.file(text)];
  const { code, stderr } = await quorumLab(["backup", "get", await snapshot(), "secrets", "-o", "yaml", ...option]);
  expect([code, stderr]).toEqual([1, expect.stringContaining(message)]);
});
