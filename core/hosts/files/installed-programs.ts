/** Whether the program that a unit names exists on a host. */
import type { HostFiles } from "../../userland/world.ts";
import { existsSync } from "../../base/platform/confinement/fs.ts";

const BUILT_IN = /^\/(.*\/)?(etcd|kube-(apiserver|scheduler|controller-manager|proxy)|kubelet|containerd)$/;

/** Whether an absolute path names a server that the lab implements itself. */
export const isBuiltInProgram = (path: string): boolean => BUILT_IN.test(path);

/** Built-in programs in /usr/bin have no file, and exist behind a link too. Elsewhere a program is a file. */
export function isInstalled(files: HostFiles, path: string): boolean {
  const isProvided = (name: string): boolean => name.startsWith("/usr/bin/") && isBuiltInProgram(name);
  if (isProvided(path)) return true;
  const real = files.real(path);
  return existsSync(real) || isProvided(files.shown(real));
}
