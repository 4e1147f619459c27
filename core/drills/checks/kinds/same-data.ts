import type { CheckKind } from "../kind.ts";
import { statuses } from "../looks.ts";
import { bad, type Evaluate, good, list, unreachable } from "../verdict.ts";

const evaluate: Evaluate = async (args, eyes) => {
  const hosts = args.words("hosts", eyes.hosts);
  const known = await statuses(hosts, eyes);
  const silent = hosts.filter((host) => !known.some((one) => one.host === host));
  if (silent.length > 0) return unreachable(silent);
  const revision = Math.min(...known.map((one) => one.revision));
  const hashes = await Promise.all(hosts.map((host) => eyes.hash(host, revision)));
  const odd = new Map<number, string[]>();
  hosts.forEach((host, at) => odd.set(hashes[at]!, [...(odd.get(hashes[at]!) ?? []), host]));
  if (odd.size === 1) return good(`the same data on ${list(hosts)} at revision ${revision}`);
  return bad(`different data at revision ${revision}: ${[...odd].map(([hash, names]) => `hash ${hash} on ${list(names)}`).join("; ")}`);
};

export const kind: CheckKind = { name: "same-data", takes: { hosts: "hosts!" }, slow: true, evaluate };
