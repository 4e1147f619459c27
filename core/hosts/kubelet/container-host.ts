/** A host as a program inside one of its containers sees it. */
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { KUBERNETES_VARIABLE } from "../../base/platform/kubernetes-versions.ts";
import type { ProgramIo } from "../../programs/program.ts";
import {
  type HostFiles,
  type ProcessRow,
  type ServiceControl,
  type ShellHost,
  UnitError,
} from "../../userland/world.ts";
import { environmentOf, type Image } from "./images.ts";

/** What a container shares with its host: the network, and its own rows of the process table. */
export interface ContainerHost extends Pick<
  ShellHost,
  | "versionOf"
  | "kubernetesRelease"
  | "bootedAt"
  | "hostname"
  | "clock"
  | "runRealTool"
  | "network"
  | "bookOf"
  | "notifyReady"
> {
  readonly name: string;
  readonly address: string;
  readonly addressBook: HostAddressBook;
  readonly clientUrl: string;
  readonly memberFiles: ShellHost["memberFiles"];
  readonly etcdFiles: ShellHost["etcdFiles"];
  runEtcd: ShellHost["runEtcd"];
  runApiserver: ShellHost["runApiserver"];
  dataDirectory(): string;
  processes(): readonly ProcessRow[];
  signal(pid: number, signal: NodeJS.Signals): boolean;
}

/** @param pidOf gives the PID of the container's process */
export function hostInside(
  host: ContainerHost,
  image: Image,
  tree: HostFiles,
  pidOf: () => number | undefined,
): ShellHost {
  const environment = environmentOf(image, host.runRealTool !== undefined);
  const own = (pid: number): boolean => pid === pidOf();
  const { programs } = image;
  // The host's release decides, not the tag, because the etcd image of a 1.32 lab has a 3.6 tag too.
  const hasNoShell =
    image.command === undefined && programs.length > 0 && hasChange(host.kubernetesRelease, "imagesWithoutShell");
  return {
    name: host.name,
    hostname: host.hostname,
    address: host.address,
    bootedAt: host.bootedAt,
    get clientUrl() {
      return host.clientUrl;
    },
    get memberFiles() {
      return host.memberFiles;
    },
    get etcdFiles() {
      return host.etcdFiles;
    },
    files: tree,
    imagePrograms: hasNoShell ? programs : undefined,
    addressBook: host.addressBook,
    network: host.network,
    ...(host.bookOf && { bookOf: host.bookOf.bind(host) }),
    ...(host.notifyReady && { notifyReady: host.notifyReady.bind(host) }),
    clock: host.clock,
    services: noServices,
    journal: { add: () => undefined, read: () => Promise.resolve([]), follow: () => () => undefined },
    versionOf: (program) => environment[VERSION_VARIABLE] ?? host.versionOf(program),
    kubernetesRelease: environment[KUBERNETES_VARIABLE] ?? host.kubernetesRelease,
    runEtcd: (io) =>
      onlyAsks(io) ? host.runEtcd({ ...io, env: { ...environment, ...io.env } }) : noSecond("etcd", io),
    runRealTool: host.runRealTool,
    runApiserver: (io) => (onlyAsks(io) ? host.runApiserver(io) : noSecond("kube-apiserver", io)),
    processes: () => host.processes().filter((row) => own(row.pid)),
    signal: (pid, signal) => own(pid) && host.signal(pid, signal),
    dataDirectory: () => host.dataDirectory(),
  };
}

/** Whether the command only prints information and starts no server, like `etcd --version`. */
function onlyAsks({ argv }: ProgramIo): boolean {
  return argv.some((word) => /^--?(?:version|help|h)$/.test(word));
}

function noSecond(program: string, io: ProgramIo): Promise<number> {
  io.stderr.write(`lab: cannot start a second ${program} in a container: set its flags in the manifest instead\n`);
  return Promise.resolve(1);
}

const missing = (name: string): UnitError =>
  new UnitError(5, `Unit ${name.includes(".") ? name : `${name}.service`} not found.`);
const refuse = (name: string): Promise<void> => Promise.reject(missing(name));

/** A container has no systemd. */
const noServices: ServiceControl = {
  list: () => [],
  status: (name) => {
    throw missing(name);
  },
  start: refuse,
  stop: refuse,
  restart: refuse,
  reloadUnit: (name) => Promise.reject(missing(name)),
  kill: (name) => {
    throw missing(name);
  },
  setEnabled: (name) => {
    throw missing(name);
  },
  setMasked: (name) => {
    throw missing(name);
  },
  verify: (file) => {
    throw missing(file);
  },
  reload: () => undefined,
  resetFailed: () => undefined,
  text: (name) => {
    throw missing(name);
  },
  files: (name) => {
    throw missing(name);
  },
};
