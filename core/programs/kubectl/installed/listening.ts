/** Makes `port-forward` and `proxy` listen on their lab host's address, never on an external interface. */
import type { Address } from "../../../base/platform/address-book.ts";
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
