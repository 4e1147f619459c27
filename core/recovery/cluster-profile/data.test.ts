/** What the keys of a backup show: the cluster's identity, and the clients that depend on it. */
import { readFileSync } from "node:fs";
import { afterAll, expect, it } from "vitest";
import type { Write } from "../backup/testing/backups.ts";
import { kubeadmConfig, kubeadmNodes, mirrorPod } from "../backup/testing/clusters.ts";
import { TestProfiles } from "../backup/testing/profiles.ts";
import { CLUSTER, keyOf, put } from "../backup/testing/writes.ts";
import { detectProfile } from "./detect-profile.ts";

const files = new TestProfiles();
afterAll(() => files.close());

it("identifies a database by bytes that can be searched for in its file", async () => {
  const path = files.fixture("plain");
  const { uid, memberIds } = (await detectProfile(await files.open(path))).identity;
  expect([uid, ...memberIds]).toEqual([
    expect.stringMatching(/^[0-9a-f-]{36}$/),
    expect.stringMatching(/^[0-9a-f]{12,16}$/),
  ]);
  for (const text of [uid, ...memberIds]) expect(readFileSync(path).includes(text)).toBe(true);
});

it("has no UID if the namespace is encrypted or missing", async () => {
  const encrypted: Write = [keyOf("Namespace", "kube-system"), "k8s:enc:aescbc:v1:key1:0123456789abcdef"];
  for (const writes of [[...CLUSTER, encrypted], []])
    expect((await files.profileOf(writes, ["a", "b"])).identity).toEqual({ uid: "", memberIds: ["a0", "a1"] });
});

it.each([
  ["", true],
  ["/etc/kubernetes/pki/ca.key", false],
])("with the signing key %j, the CA is external: %s", async (key, hasExternalCa) => {
  const writes = [
    ...CLUSTER,
    ...kubeadmNodes(["cp1"]),
    mirrorPod("kube-controller-manager", "cp1", [`--cluster-signing-key-file=${key}`]),
    kubeadmConfig("kubernetesVersion: v1.36.8\n"),
    put("ConfigMap", "kube-system/kubelet-config"),
  ];
  expect((await files.profileOf(writes, ["cp1"])).kubeadm).toMatchObject({ hasExternalCa });
});

const patroni = (path: string): Write[] => [
  [`${path}/initialize`, "7301234567890123456"],
  [`${path}/config`, '{"ttl":30}'],
];

it("finds Patroni's clusters, but not deleted ones or other programs' keys", async () => {
  const writes: Write[] = [
    ...["/service/main", "/db/prod/orders", "/service/citus/0", "/service/citus/1", "/top", "/service/gone"].flatMap(
      patroni,
    ),
    ["/service/gone/initialize", null],
    ["/app/x/config", "{}"],
    ["/app/x/leader", "a"],
    ["/app/y/config", "{}"],
    ["/app/y/initialize", "true"],
  ];
  const { dependents } = await files.profileOf(writes, ["a"]);
  expect(dependents.map(({ kind, namespace, name }) => `${kind} ${namespace} ${name}`)).toEqual([
    "patroni /db/prod orders",
    "patroni /service citus",
    "patroni /service main",
    "patroni / top",
  ]);
});

it("finds the clusters of Cluster API, and says if it lists only some", async () => {
  const clusters = Array.from({ length: 25 }, (_, at): Write => [
    `/registry/cluster.x-k8s.io/clusters/fleet/c${at}`,
    "{}",
  ]);
  const { dependents, assumptions } = await files.profileOf([...CLUSTER, ...clusters], ["a"]);
  expect([dependents.length, dependents[0]]).toEqual([20, { kind: "cluster-api", namespace: "fleet", name: "c0" }]);
  expect(assumptions).toContainEqual(expect.stringContaining("20 of the 25 Cluster API clusters"));
});
