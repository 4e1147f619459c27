/** Lists the listening sockets on the local computer from the kernel's tables. Linux only. */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";

const LISTEN = "0A";

function tryRead<T>(read: () => T, otherwise: T): T {
  try {
    return read();
  } catch {
    // the process has exited in the meantime
    return otherwise;
  }
}

/** This process and all its descendants. */
function family(root: number): Set<number> {
  const parents = new Map<number, number>();
  for (const name of readdirSync("/proc").filter((one) => /^\d+$/.test(one))) {
    const status = tryRead(() => readFileSync(`/proc/${name}/status`, "utf8"), "");
    parents.set(Number(name), Number(/^PPid:\s*(\d+)/m.exec(status)?.[1] ?? 0));
  }
  const members = new Set([root]);
  for (let before = 0; before !== members.size;) {
    before = members.size;
    for (const [pid, parent] of parents) if (members.has(parent)) members.add(pid);
  }
  return members;
}

/** "0101007F" is 127.0.1.1; IPv6 comes as four such words. */
function addressOf(hex: string): string {
  const bytes = hex.match(/.{8}/g)!.flatMap((word) =>
    word
      .match(/../g)!
      .reverse()
      .map((byte) => Number.parseInt(byte, 16)),
  );
  if (bytes.length === 4) return bytes.join(".");
  const mapped = bytes.slice(0, 10).every((byte) => byte === 0) && bytes[10] === 0xff && bytes[11] === 0xff;
  if (mapped) return bytes.slice(12).join(".");
  const groups = Array.from({ length: 8 }, (_, at) => ((bytes[2 * at]! << 8) | bytes[2 * at + 1]!).toString(16));
  return `[${groups.join(":")}]`;
}

/** host:port of every TCP socket on which `root` and its descendants listen. */
export function listening(root: number = process.pid): string[] {
  const sockets = new Set<string>();
  for (const pid of family(root)) {
    for (const fd of tryRead(() => readdirSync(`/proc/${pid}/fd`), [])) {
      const inode = /^socket:\[(\d+)\]$/.exec(tryRead(() => readlinkSync(`/proc/${pid}/fd/${fd}`), ""))?.[1];
      if (inode !== undefined) sockets.add(inode);
    }
  }
  const rows = ["tcp", "tcp6"]
    .flatMap((table) =>
      tryRead(() => readFileSync(`/proc/net/${table}`, "utf8"), "")
        .split("\n")
        .slice(1),
    )
    .map((line) => line.trim().split(/\s+/));
  const own = rows.filter(([, , , state, , , , , , inode]) => state === LISTEN && sockets.has(inode ?? ""));
  return own
    .map(([, local = ""]) => `${addressOf(local.split(":")[0]!)}:${Number.parseInt(local.split(":")[1]!, 16)}`)
    .sort();
}

export function isLoopback(address: string): boolean {
  return /^(127\.\d+\.\d+\.\d+|\[0:0:0:0:0:0:0:1\]):\d+$/.test(address);
}
