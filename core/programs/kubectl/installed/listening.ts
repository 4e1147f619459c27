/** Makes `port-forward` and `proxy` listen on their lab host's address, never on an external interface. */
import type { Address } from "../../../base/platform/address-book.ts";
import type { ProgramIo } from "../../program.ts";
import { CannotDelegateError } from "./files.ts";

const PROXY_PORT = "8001";

/** @throws NotHandedOver */
export function listeningOnHost(
  verb: "port-forward" | "proxy",
  typed: readonly string[],
  { addressBook }: ProgramIo,
): readonly string[] {
  const words = [...typed];
  const host = taken(words, /^--address(?:=(.*))?$/) ?? "127.0.0.1";
  const place = (port: string): Address => {
    try {
      return addressBook.listenAt({ host, port: Number(port) });
    } catch (error) {
      throw new CannotDelegateError(host, { cause: error });
    }
  };
  // before all others, where no flag can take it for its value
  const address = `--address=${place("1").host}`;
  if (verb === "proxy") {
    const { port } = place(taken(words, /^(?:--port|-p)(?:=?(\d+))?$/) ?? PROXY_PORT);
    // -w serves a folder
    if (words.some((word) => /^-[^-]*w/.test(word))) throw new CannotDelegateError("-w");
    return [address, `--port=${port}`, ...words];
  }
  const forwarded = (word: string, at: number): string => {
    const [, local, remote] = /^(\d+)(?::(.+))?$/.exec(word) ?? [];
    return local === undefined || /^-[^=]*$/.test(words[at - 1] ?? "")
      ? word
      : `${place(local).port}:${remote ?? local}`;
  };
  return [address, ...words.map(forwarded)];
}

/** Takes a flag out of the words, however often it stands there. @returns its last value */
function taken(words: string[], flag: RegExp): string | undefined {
  let value: string | undefined;
  for (let at = words.findIndex((word) => flag.test(word)); at >= 0; at = words.findIndex((word) => flag.test(word)))
    value = flag.exec(words.splice(at, 1)[0]!)![1] ?? words.splice(at, 1)[0];
  return value;
}
