/**
 * Shared by dig, nslookup and host: resolves the lab's host names. There are no other zones, and no SRV records for
 * etcd's DNS discovery.
 */
import { resolveHost } from "../../resolve-host.ts";
import type { ShellControl } from "../command.ts";

export const SERVER = "127.0.0.53";

export interface Question {
  readonly name: string;
  readonly type: string;
}
interface Answer {
  readonly known: boolean;
  readonly values: readonly string[];
}

/** 2.1.0.127.in-addr.arpa */
function addressOf(name: string): string | undefined {
  return /^([\d.]+)\.in-addr\.arpa\.?$/.exec(name)?.[1]?.split(".").reverse().join(".");
}

export function answer({ name, type }: Question, shell: ShellControl): Answer {
  const address = addressOf(name);
  const host = /^\d+(\.\d+){3}$/.test(name)
    ? undefined
    : (resolveHost(shell, address ?? name.replace(/\.$/, "")) ?? (name === "localhost" ? shell.host : undefined));
  if (host === undefined) return { known: false, values: [] };
  return {
    known: true,
    values:
      type === "A" && address === undefined
        ? [host.address]
        : type === "PTR" && address !== undefined
          ? [`${host.name}.`]
          : [],
  };
}
