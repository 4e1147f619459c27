/** Shared by lsof and fuser: the open files and sockets of a host's processes. */
import { connectionsOf, listenersOf, type Socket } from "../../kernel/sockets.ts";
import { descriptorsOf, ifKnown } from "../../kernel/usage.ts";
import type { ProcessRow } from "../../world.ts";
import type { ShellControl } from "../command.ts";
import { statSync } from "../../../base/platform/confinement/fs.ts";

export interface Row {
  readonly process: ProcessRow;
  readonly fd: string;
  readonly type: string;
  readonly size: string;
  readonly node: string;
  readonly name: string;
}

export const socketsOf = ({ host, world }: ShellControl): Socket[] => [
  ...listenersOf(host),
  ...(connectionsOf(host, world) ?? []),
];

export function filesOf(process: ProcessRow, shell: ShellControl): Row[] {
  return descriptorsOf(process).flatMap(({ fd, target }) => {
    const name = shell.host.files.shown(target);
    const info = name === target ? undefined : ifKnown(() => statSync(target));
    return info === undefined
      ? []
      : [
          {
            process,
            fd: `${fd}u`,
            type: info.isDirectory() ? "DIR" : "REG",
            size: String(info.size),
            node: String(info.ino),
            name,
          },
        ];
  });
}
