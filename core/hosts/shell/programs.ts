/** The programs that run inside a lab's shell. Loaded when first used: a shell that never calls them starts without them. */
import type { Program } from "../../programs/program.ts";

export const labPrograms: Readonly<Record<string, Program>> = {
  etcdctl: async (io) => (await import("../../programs/etcdctl/index.ts")).etcdctl(io),
  etcdutl: async (io) => (await import("../../programs/etcdutl/index.ts")).etcdutl(io),
  openssl: async (io) => (await import("../../programs/openssl/index.ts")).openssl(io),
  cfssl: async (io) => (await import("../../programs/cfssl/index.ts")).cfssl(io),
  cfssljson: async (io) => (await import("../../programs/cfssl/cfssljson.ts")).cfssljson(io),
  "etcd-dump-logs": async (io) => (await import("../../programs/etcd-dump/logs.ts")).etcdDumpLogs(io),
  "etcd-dump-db": async (io) => (await import("../../programs/etcd-dump/database.ts")).etcdDumpDb(io),
  auger: async (io) => (await import("../../programs/auger/index.ts")).auger(io),
  kubeadm: async (io) => (await import("../../programs/kubeadm/index.ts")).kubeadm(io),
  kubectl: async (io) => (await import("../../programs/kubectl/index.ts")).kubectl(io),
};
