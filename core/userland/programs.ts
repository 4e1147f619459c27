/** The programs that run inside a lab's shell. Each is loaded on first use, which keeps shell startup fast. */
import type { Program } from "../programs/program.ts";
import type { Search } from "../programs/kubectl/installed/find.ts";
import type { ShellWorld } from "./world.ts";

export const labPrograms: Readonly<Record<string, Program>> = {
  etcdctl: async (io) => (await import("../programs/etcdctl/index.ts")).etcdctl(io),
  etcdutl: async (io) => (await import("../programs/etcdutl/index.ts")).etcdutl(io),
  openssl: async (io) => (await import("./tools/openssl/index.ts")).openssl(io),
  cfssl: async (io) => (await import("./tools/cfssl/index.ts")).cfssl(io),
  cfssljson: async (io) => (await import("./tools/cfssl/cfssljson.ts")).cfssljson(io),
  "etcd-dump-logs": async (io) => (await import("../programs/etcd-dump/logs.ts")).etcdDumpLogs(io),
  "etcd-dump-db": async (io) => (await import("../programs/etcd-dump/database.ts")).etcdDumpDb(io),
  bbolt: async (io) => (await import("../programs/bbolt/index.ts")).bbolt(io),
  auger: async (io) => (await import("../programs/auger/index.ts")).auger(io),
  kubeadm: async (io) => (await import("../programs/kubeadm/index.ts")).kubeadm(io),
  kubectl: async (io) => (await import("../programs/kubectl/index.ts")).kubectl(io),
};

/** For interactive labs: uses the kubectl on the local computer, if one is installed. */
export function withInstalledPrograms(search: Search = process): Readonly<Record<string, Program>> {
  let kubectl: Promise<Program> | undefined;
  const load = async (): Promise<Program> =>
    (await import("../programs/kubectl/installed/index.ts")).installedKubectl(search);
  return { ...labPrograms, kubectl: async (io) => (await (kubectl ??= load()))(io) };
}

/** For drill setup and scoring scripts, which must behave the same on every computer. */
export function withOwnKubectl(world: ShellWorld): ShellWorld {
  return { ...world, programs: { ...world.programs, kubectl: labPrograms["kubectl"]! } };
}
