import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { plainAddressBook } from "../../../base/platform/address-book.ts";
import { KUBERNETES_VARIABLE } from "../../../base/platform/kubernetes-versions.ts";
import { Api, objectOf, SYSTEM } from "../cluster/api.ts";
import { kubeadm } from "../index.ts";

const root = mkdtempSync(join(tmpdir(), "upgrade-plan-"));
afterAll(() => rmSync(root, { recursive: true }));

/** Replaces the API server with one that has only kubeadm's ConfigMap. */
function stubCluster(release: string): void {
  const ClusterConfiguration = `{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, kubernetesVersion: ${release}}`;
  const configMap = objectOf("ConfigMap", SYSTEM, "kubeadm-config", { data: { ClusterConfiguration } });
  const api: Pick<Api, "get" | "list"> = {
    get: (kind) => Promise.resolve(kind === "ConfigMap" ? configMap : undefined),
    list: () => Promise.resolve([]),
  };
  const spy = vi.spyOn(Api, "with").mockImplementation((_machine, _from, _patienceMs, work) => work(api as Api));
  onTestFinished(() => spy.mockRestore());
}

/** @returns what `kubeadm upgrade plan` prints */
async function plan(releases: { cluster: string; kubeadm: string }, ...args: string[]): Promise<string> {
  stubCluster(releases.cluster);
  let printed = "";
  const output = { isTerminal: false, write: (data: Buffer | string) => void (printed += data.toString()) };
  const status = await kubeadm({
    argv: ["upgrade", "plan", "--ignore-preflight-errors=IsPrivilegedUser", ...args],
    env: { [KUBERNETES_VARIABLE]: releases.kubeadm },
    cwd: "/",
    stdin: Readable.from([]),
    stdinIsTerminal: false,
    stdout: output,
    stderr: output,
    path: (name) => join(root, name),
    addressBook: plainAddressBook,
    signal: new AbortController().signal,
  });
  expect(status, printed).toBe(0);
  return printed;
}

it.each([
  { cluster: "v1.36.7", kubeadm: "v1.36.7", target: "v1.36.8" },
  { cluster: "v1.32.4", kubeadm: "v1.33.0", target: "v1.33.2" },
])("kubeadm $kubeadm proposes $target, the newest patch release of its minor version", async (releases) => {
  const { target } = releases;
  expect(await plan(releases)).toContain(
    `kubeadm upgrade apply ${target}\n\nNote: Before you can perform this upgrade, you have to update kubeadm to ${target}.`,
  );
});

it("does not propose a later minor version than that of kubeadm", async () => {
  expect(await plan({ cluster: "v1.36.8", kubeadm: "v1.36.8" })).toContain("Awesome, you're up-to-date!");
});

it("plans for the given version, without a note if kubeadm can apply it", async () => {
  expect(await plan({ cluster: "v1.36.3", kubeadm: "v1.36.7" }, "1.36.7")).toMatch(
    /kubeadm upgrade apply v1\.36\.7\s+$/,
  );
});
