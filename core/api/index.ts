/** The package's API for testing other programs: a lab without a UI. */
import { rmSync } from "node:fs";
import { nodeClock } from "../base/platform/node/clock.ts";
import { createLab, PLAIN_SHAPE, spawnNodeMember } from "../lab/index.ts";
import { etcdProgram } from "../cli/directories.ts";
import type { StartCluster } from "./contract.ts";
import { clusterDirectory } from "./cluster-directory.ts";
import { LabCluster } from "./lab-cluster.ts";

export const startCluster: StartCluster = async ({
  members = 3,
  tls = false,
  kubernetes = false,
  kubernetesVersion = PLAIN_SHAPE.kubernetesVersion,
  compatibleWith: etcd = PLAIN_SHAPE.etcd,
} = {}) => {
  const directory = clusterDirectory();
  try {
    const lab = await createLab({
      directory,
      name: "test",
      members,
      shape: { ...PLAIN_SHAPE, voters: members, tls, etcd, kubernetes, kubernetesVersion },
      version: "",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: etcdProgram(),
      literalAddresses: true,
      // The API server calls the test's webhooks.
      connectsAnywhere: true,
      // There is no terminal.
      programs: {},
    });
    const cluster = new LabCluster(lab, kubernetes);
    try {
      lab.start();
      await cluster.served();
      return cluster;
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  } catch (error) {
    rmSync(directory, { recursive: true, force: true });
    throw error;
  }
};
