/** Who the members are when the backup's member list is incomplete, stale, or at odds with other evidence. */
import { afterAll, describe, expect, it } from "vitest";
import type { ClusterProfile } from "../../contract/rehearsal/state.ts";
import { addressOf, kubeadmConfig, kubeadmNodes, mirrorPod, node } from "../backup/testing/clusters.ts";
import { ETCD_35, TestProfiles } from "../backup/testing/profiles.ts";
import { CLUSTER } from "../backup/testing/writes.ts";
import { detectProfile } from "./detect-profile.ts";

const files = new TestProfiles();
const { profileOf } = files;
afterAll(() => files.close());

const CONTROL_PLANE = { "node-role.kubernetes.io/control-plane": "" };
const peerUrl = (at: number, port = 2380): string => `https://${addressOf(at)}:${port}`;
const namesOf = ({ members, learners }: ClusterProfile): string[] =>
  [members, learners].map((list) => list.map(({ name }) => name).join());
const mirror = (name: string, url: string) =>
  mirrorPod("etcd", name, [`--name=${name}`, `--initial-advertise-peer-urls=${url}`]);

describe("members that joined under etcd 3.5.1 to 3.5.19", () => {
  const JOINED = { name: "", isLearner: true, clientURLs: [] };
  const STORED = ["n1", JOINED, JOINED];
  const endpoints = [0, 1, 2].map((at) => peerUrl(at, 2479));
  const initialCluster = [0, 1, 2].map((at) => `n${at + 1}=${peerUrl(at)}`).join();

  it("are voters with the names of their mirror pods, in a snapshot of etcd 3.5.16", async () => {
    const profile = await detectProfile(await files.open(files.fixture("kubeadm-etcd35")));
    expect(profile.members.map(({ name, host, peerUrls, clientUrl }) => [name, host, peerUrls, clientUrl])).toEqual(
      [1, 2, 3].map((n) => [`n${n}`, `cp${n}`, [`http://10.9.0.${n}:2380`], `http://10.9.0.${n}:2379`]),
    );
    expect(profile.learners).toEqual([]);
    expect(profile.conflicts).toEqual(
      [0, 1].map(() => expect.stringContaining("as a learner without a name, but it has a mirror pod")),
    );
  });

  it.each([
    ["kubeadm-config", kubeadmConfig(`etcd: {external: {endpoints: ${JSON.stringify(endpoints)}}}`)],
    ["--etcd-servers", mirrorPod("kube-apiserver", "cp-a", [`--etcd-servers=${endpoints.join()}`])],
  ])("are voters if they are in %s, with names that are listed as assumed", async (_, write) => {
    const profile = await profileOf([...CLUSTER, write], STORED, {}, ETCD_35);
    expect(namesOf(profile)).toEqual(["member-a1,member-a2,n1", ""]);
    expect(profile.members[0]!.clientUrl).toBe(endpoints[1]);
    expect(profile.assumptions).toContainEqual(expect.stringContaining("--set member-a1:name=NAME"));
  });

  it("are voters if --config lists them", async () => {
    const configPaths = files.tree({ etcd: `ETCD_NAME=n3\nETCD_INITIAL_CLUSTER=${initialCluster}\n` });
    expect(namesOf(await profileOf([], STORED, { configPaths }, ETCD_35))).toEqual(["n1,n2,n3", ""]);
  });

  it("are voters if a vendor's control-plane nodes have their addresses", async () => {
    const nodes = [0, 1, 2].map((at) =>
      node(`n${at + 1}`, addressOf(at), CONTROL_PLANE, { osImage: "Talos (v1.8.0)" }),
    );
    expect(namesOf(await profileOf([...CLUSTER, ...nodes], STORED, {}, ETCD_35))).toEqual(["n1,n2,n3", ""]);
  });

  it.each([true, false])(
    "stop the rehearsal without other evidence, until --set decides (learner: %s)",
    async (isLearner) => {
      const stored = ["n1", JOINED, { ...JOINED, isLearner }];
      await expect(profileOf([], stored, {}, ETCD_35)).rejects.toThrow(
        `--set members=n1=${peerUrl(0)},NAME=${peerUrl(1)},NAME=${peerUrl(2)}`,
      );
      const overrides = [`members=${initialCluster}`];
      expect(namesOf(await profileOf([], stored, { overrides }, ETCD_35))).toEqual(["n1,n2,n3", ""]);
    },
  );

  it("stay learners if only the others have mirror pods, or if etcd is 3.6", async () => {
    const writes = [...CLUSTER, ...kubeadmNodes(["n1", "n2"])];
    const profile = await profileOf(writes, STORED, {}, ETCD_35);
    expect(namesOf(profile)).toEqual(["n1,n2", "member-a2"]);
    expect(profile.assumptions).toContainEqual(expect.stringContaining("is still a learner"));
    expect(namesOf(await profileOf(writes, ["n1", JOINED]))).toEqual(["n1", "n2"]);
  });
});

describe("a member that is listed twice", () => {
  const [stale, current] = [2390, 2380].map((port) => ({ name: "n1", peerURLs: [peerUrl(0, port)] }));

  it.each([[[stale!, current!]], [[current!, stale!]]])(
    "has the URL of its mirror pod or of --config",
    async (stored) => {
      const configPaths = files.tree({ etcd: `ETCD_INITIAL_CLUSTER=n1=${peerUrl(0)}\n` });
      for (const { members, conflicts } of [
        await profileOf([...CLUSTER, mirror("n1", peerUrl(0))], stored, {}, ETCD_35),
        await profileOf([], stored, { configPaths }, ETCD_35),
      ]) {
        expect(members.map(({ peerUrls }) => peerUrls)).toEqual([[peerUrl(0)]]);
        expect(conflicts).toContainEqual(expect.stringContaining(`n1 at ${peerUrl(0)} is used, because`));
      }
    },
  );

  it("stops the rehearsal if nothing shows which entry is current", async () => {
    await expect(profileOf([], [stale!, current!], {}, ETCD_35)).rejects.toThrow(/lists both .* --set members=/);
  });

  it("is one member if both entries are alike", async () => {
    expect(namesOf(await profileOf([], [current!, current!], {}, ETCD_35))).toEqual(["n1", ""]);
  });
});

it("takes a peer URL from the mirror pod rather than from the member list", async () => {
  const { members, conflicts } = await profileOf([...CLUSTER, mirror("n1", peerUrl(5))], ["n1"]);
  expect(members[0]!.peerUrls).toEqual([peerUrl(5)]);
  expect(conflicts).toEqual([expect.stringContaining(`its mirror pod says ${peerUrl(5)}, which takes precedence`)]);
});

it("keeps a member of etcd 3.5 without a mirror pod if a control-plane node has its address", async () => {
  const writes = [...CLUSTER, ...kubeadmNodes(["n1"]), node("n2", addressOf(1), CONTROL_PLANE)];
  const profile = await profileOf(writes, ["n1", "n2"], {}, ETCD_35);
  expect(namesOf(profile)).toEqual(["n1,n2", ""]);
  expect(profile.conflicts).toContainEqual(expect.stringContaining("It is kept"));
});

it("reports mirror pods, --config entries and endpoints that the member list lacks", async () => {
  const writes = [
    ...CLUSTER,
    mirror("n1", peerUrl(0)),
    mirror("n2", peerUrl(1)),
    mirrorPod("kube-apiserver", "n1", [`--etcd-servers=${peerUrl(0, 2379)},${peerUrl(1, 2379)}`]),
  ];
  const configPaths = files.tree({ etcd: `ETCD_INITIAL_CLUSTER=n1=${peerUrl(0)},n3=${peerUrl(2)}\n` });
  const profile = await profileOf(writes, ["n1"], { configPaths });
  expect(namesOf(profile)).toEqual(["n1", ""]);
  expect(profile.conflicts).toEqual(
    ["etcd-n2, because the backup has no member n2", "--config has n3 at", "the backup has fewer members"].map((text) =>
      expect.stringContaining(text),
    ),
  );
});

it("no longer reports what --set has decided", async () => {
  const configPaths = files.tree({ etcd: `ETCD_INITIAL_CLUSTER=n1=${peerUrl(7)}\n` });
  const stored = ["n1", { name: "", isLearner: true }];
  const notesWith = async (...overrides: string[]): Promise<string[]> => {
    const { conflicts, assumptions } = await profileOf([], stored, { configPaths, overrides });
    return [...conflicts, ...assumptions.filter((one) => one.includes("is named"))];
  };
  expect(await notesWith()).toHaveLength(2);
  expect(await notesWith(`n1:peer-urls=${peerUrl(7)}`, "member-a1:name=n2")).toEqual([]);
});

describe("a loopback address", () => {
  const LOCAL = { name: "controller", peerURLs: ["http://127.0.0.1:2380"], clientURLs: ["http://127.0.0.1:2379"] };

  it("is not the host to log in to: that is the API server's, or a placeholder", async () => {
    const beside = await profileOf([...CLUSTER, ["/registry/masterleases/192.0.2.7", "{}"]], [LOCAL]);
    expect(beside).toMatchObject({
      members: [{ host: "192.0.2.7", clientUrl: "http://127.0.0.1:2379" }],
      controlPlane: { hosts: ["192.0.2.7"] },
    });
    const alone = await profileOf([...CLUSTER, ["/registry/masterleases/127.0.0.1", "{}"]], [LOCAL]);
    expect([alone.members[0]!.host, alone.controlPlane!.hosts]).toEqual(["host-of-controller", ["host-of-controller"]]);
    for (const { assumptions } of [beside, alone])
      expect(assumptions).toContainEqual(expect.stringContaining("--set controller:host=HOST"));
  });

  it("is not the client URL of one member among several", async () => {
    const { members, assumptions } = await profileOf(
      [],
      [
        { name: "a", clientURLs: ["http://localhost:2479"] },
        { name: "b", clientURLs: ["http://0.0.0.0:2379", "http://b:2379"] },
      ],
    );
    expect(members.map(({ clientUrl }) => clientUrl)).toEqual(["http://192.0.2.11:2479", "http://b:2379"]);
    expect(assumptions.filter((one) => one.includes("also serves clients"))).toHaveLength(1);
  });
});
