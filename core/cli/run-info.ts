/** quorum-lab info: what a bug report needs. It starts nothing and creates no file. */
import { release, tmpdir } from "node:os";
import { resolve } from "node:path";
import { ETCD_RELEASES } from "../base/platform/etcd-versions.ts";
import { KUBERNETES_VERSION } from "../base/platform/kubernetes-versions.ts";
import type { InfoArguments } from "./arguments.ts";
import { table } from "./backup/table.ts";
import { type BuildIdentity, isRelease, versionLine } from "./build-identity.ts";
import {
  classesDirectory,
  defaultLabDirectory,
  distDirectory,
  libraryDirectory,
  savedLabsDirectory,
  userDataDirectory,
} from "./directories.ts";

/** The variables that change what the hosts run or reach. Others are left out, because they can hold secrets. */
const VARIABLES = ["KUBE_APISERVER", "QUORUM_LAB_ALLOW", "QUORUM_LAB_KUBECTL"];

export function runInfo({ json, library }: InfoArguments, build: BuildIdentity): number {
  const info = {
    ...build,
    release: isRelease(build),
    node: process.versions.node,
    electron: process.versions["electron"] ?? null,
    etcd: Object.values(ETCD_RELEASES),
    kubernetes: KUBERNETES_VERSION,
    platform: { os: process.platform, release: release(), arch: process.arch },
    directories: {
      program: distDirectory(),
      data: userDataDirectory(),
      defaultLab: defaultLabDirectory(),
      labs: resolve(library ?? libraryDirectory()),
      savedLabs: savedLabsDirectory(library),
      classes: classesDirectory(),
      temporary: tmpdir(),
    },
    environment: Object.fromEntries(Object.entries(process.env).filter(([name]) => VARIABLES.includes(name))),
  };
  const { directories } = info;
  const rows = Object.entries({
    "Node.js": info.node,
    ...(info.electron !== null && { Electron: info.electron }),
    "Emulated etcd": info.etcd.join(", "),
    "Emulated Kubernetes": info.kubernetes,
    Platform: Object.values(info.platform).join(" "),
    Program: directories.program,
    Data: directories.data,
    "Default lab": directories.defaultLab,
    Labs: directories.labs,
    "Saved labs": directories.savedLabs,
    Classes: directories.classes,
    "Temporary files": directories.temporary,
    ...info.environment,
  });
  process.stdout.write(json ? `${JSON.stringify(info, null, 1)}\n` : `${versionLine(build)}\n${table(rows, [], 2)}`);
  return 0;
}
