/** Looks that several kinds of checks take. */
import { LEDGER_PREFIX } from "../run/ledger.ts";
import type { Args } from "./args.ts";
import type { Eyes, MemberStatus } from "./eyes.ts";

/** A revision, or the one at which a mark was made: @before-the-fault. */
export function revisionOf(args: Args, name: string, eyes: Eyes): number {
  const text = args.text(name);
  return text.startsWith("@") ? (eyes.ledger.marks.get(text.slice(1))?.revision ?? 0) : Number(text);
}

/** Of those that answer. */
export async function statuses(hosts: readonly string[], eyes: Eyes): Promise<(MemberStatus & { host: string })[]> {
  const found = await Promise.all(hosts.map(async (host) => ({ host, status: await eyes.status(host) })));
  return found.flatMap(({ host, status }) => (status === undefined ? [] : [{ host, ...status }]));
}

export const size = (bytes: number): string =>
  bytes >= 1e6 ? `${(bytes / 1e6).toFixed(1)} MB` : `${Math.round(bytes / 1e3)} kB`;

/** The ledger's keys as they are now. @throws Error when nobody serves */
export async function ledgerKeys(eyes: Eyes): Promise<Map<string, string>> {
  const { kvs } = await eyes.range(LEDGER_PREFIX, true);
  return new Map(kvs.map((kv) => [kv.key.toString(), kv.value.toString()]));
}
