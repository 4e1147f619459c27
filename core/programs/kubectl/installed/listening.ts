/** Makes `port-forward` and `proxy` listen on their lab host's address, never on an external interface. */
import type { Address, AddressBook } from "../../../base/platform/address-book.ts";
import type { ProgramIo } from "../../program.ts";
import type { Arguments, Flag } from "./arguments.ts";
import { CannotDelegateError } from "./files.ts";

const PROXY_PORT = "8001";

/** @throws CannotDelegateError */
export function listeningOnHost(
  verb: "port-forward" | "proxy",
  { positional, flags, rest }: Arguments,
  { addressBook }: ProgramIo,
): Arguments {
  if (rest.length > 0) throw new CannotDelegateError(`${verb} takes no arguments after --`);
  const last = (flag: string): string | undefined => flags.findLast(([name]) => name === flag)?.[1];
  const host = last("address") ?? "127.0.0.1";
  const place = (port: string): Address => {
    try {
      return addressBook.listenAt({ host, port: Number(port) });
    } catch (error) {
      throw new CannotDelegateError(`${host} is not an address of this host`, { cause: error });
    }
  };
  const own: Flag[] = [
    ...flags.filter(([name]) => name !== "address" && name !== "port"),
    ["address", place("1").host],
  ];
  if (verb === "proxy")
    return { positional, flags: [...own, ["port", String(place(last("port") ?? PROXY_PORT).port)]], rest };
  const forwarded = (word: string): string => {
    const [, local, remote] = /^(\d+)(?::(.+))?$/.exec(word) ?? [];
    return local === undefined ? word : `${place(local).port}:${remote ?? local}`;
  };
  return { positional: positional.map(forwarded), flags: own, rest };
}

/** Records the ports of `port-forward` and `proxy` as the lab's, but only when kubectl reports that it has bound them. */
export class ReportedListeners {
  private readonly withdrawals: (() => void)[] = [];
  private rest = "";

  constructor(
    private readonly words: readonly string[],
    private readonly pid: number | undefined,
    private readonly book: AddressBook,
  ) {}

  /** @param data of kubectl's standard output */
  read(data: Buffer): void {
    const { words, pid, book } = this;
    // The output of other commands can contain any text.
    if ((words[0] !== "proxy" && words[0] !== "port-forward") || pid === undefined || book.network === undefined)
      return;
    const lines = (this.rest + data.toString("latin1")).split("\n");
    this.rest = lines.pop()!;
    for (const line of lines) {
      const [, host, port] = /^(?:Starting to serve on|Forwarding from) ([\d.]+):(\d+)/.exec(line) ?? [];
      if (host !== undefined) this.withdrawals.push(book.network.listens({ host, port: Number(port) }, pid));
    }
  }

  close(): void {
    for (const withdraw of this.withdrawals) withdraw();
  }
}
