/** The etcd processes of a Linux host. Their open files show where their data is, however they were configured. */
import { posix } from "node:path";
import type { Host } from "./host.ts";
import type { Installation } from "./installation.ts";

const DATABASE = "/member/snap/db";

export interface Processes {
  /** the known data directories that a process has open */
  readonly inUse: string[];
  /** the other processes */
  readonly found: Installation[];
  /** those whose files have another path on the host, as in a container */
  readonly elsewhere: { readonly pid: string; readonly data: string }[];
}

/** @param known the data directories that the host's configuration names */
export function findProcesses(host: Host, known: readonly string[]): Processes {
  const { inUse, found, elsewhere }: Processes = { inUse: [], found: [], elsewhere: [] };
  for (const process of host.list("/proc").filter((path) => /\/\d+$/.test(path))) {
    if (host.text(`${process}/comm`) !== "etcd\n") continue;
    const open = new Map(host.list(`${process}/fd`).map((fd) => [host.link(fd) ?? "", fd]));
    const database = [...open.keys()].find((path) => path.endsWith(DATABASE));
    if (database === undefined) continue;
    const opened = host.stat(open.get(database)!);
    const isItsDirectory = (directory: string): boolean => {
      const stats = host.stat(directory + DATABASE);
      return stats !== undefined && stats.dev === opened?.dev && stats.ino === opened.ino;
    };
    inUse.push(...known.filter(isItsDirectory));
    if (known.some(isItsDirectory)) continue;
    const [pid, data] = [posix.basename(process), database.slice(0, -DATABASE.length)];
    const segment = [...open.keys()].find((path) => path.endsWith(".wal"));
    const wal = segment === undefined || host.has(`${data}/member/wal`) ? undefined : posix.dirname(segment);
    if (!isItsDirectory(data)) elsewhere.push({ pid, data });
    else found.push({ from: `the process ${pid}`, isActive: true, data, wal, ...logOf(host, process) });
  }
  return { inUse, found, elsewhere };
}

/** etcd logs to standard error, which systemd connects to the journal with a socket. */
function logOf(host: Host, process: string): Pick<Installation, "logs" | "unit" | "platform"> {
  const target = host.link(`${process}/fd/2`) ?? "";
  if (!target.startsWith("socket:"))
    return { logs: target.startsWith("/") && host.stat(target)?.isFile() ? [target] : [] };
  const unit = /\/system\.slice\/(?:.*\/)?(\w[\w@.-]*)\.service$/m.exec(host.text(`${process}/cgroup`) ?? "")?.[1];
  return { logs: [], unit, platform: unit === "etcd" ? "systemd" : undefined };
}
