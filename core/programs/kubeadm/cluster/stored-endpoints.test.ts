import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { hostAddressBook } from "../../host-address-book.ts";
import type { KubeadmHost } from "../host.ts";
import type { Api } from "./api.ts";
import { downloadCluster } from "./configuration.ts";

const directory = mkdtempSync(join(tmpdir(), "stored-endpoints-"));
afterAll(() => rmSync(directory, { recursive: true }));

const addressBook = hostAddressBook({
  self: "m1",
  hosts: { m1: "127.0.9.1", m2: "127.0.9.2" },
  ports: {},
  register: join(directory, "register"),
});
const machine = {
  io: { addressBook },
  version: "v1.36.7",
  say: () => undefined,
  warn: () => undefined,
} as unknown as KubeadmHost;

/** Makes no connection: the ConfigMap is supplied. */
function download(fields: string): Promise<unknown> {
  const data = { ClusterConfiguration: `{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, ${fields}}` };
  return downloadCluster(machine, { get: () => Promise.resolve({ data }) } as unknown as Api, "preflight");
}

it.each([
  ["controlPlaneEndpoint: 127.0.0.2", "https://127.0.0.2:6443"],
  ['controlPlaneEndpoint: "localhost:9443"', "https://localhost:9443"],
  ['etcd: {external: {endpoints: ["https://m2:2379", "https://127.0.0.2:2379"]}}', "https://127.0.0.2:2379"],
  [
    'etcd: {external: {endpoints: ["https://m2:2379"], httpEndpoints: ["http://127.0.0.2:2382"]}}',
    "http://127.0.0.2:2382",
  ],
])("refuses a stored configuration with %s", async (fields, url) => {
  await expect(download(fields)).rejects.toThrow(
    `Quorum Lab does not connect to ${url}: this address comes from stored data`,
  );
});

it("accepts a load balancer on a host of the lab, and an address that was entered in the lab", async () => {
  await expect(download('controlPlaneEndpoint: "m2:8443"')).resolves.toMatchObject({ controlPlaneEndpoint: "m2:8443" });
  addressBook.stored!.register("https://127.0.0.3:8443");
  await expect(download('controlPlaneEndpoint: "127.0.0.3:8443"')).resolves.toMatchObject({
    controlPlaneEndpoint: "127.0.0.3:8443",
  });
});
