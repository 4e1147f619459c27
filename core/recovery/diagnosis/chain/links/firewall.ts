/** The routes and the rules of iptables that drop a connection. */
import { BlockList, isIPv4 } from "node:net";
import { quote } from "../../../../base/text/shell-quote.ts";
import { step } from "../../../procedures/index.ts";
import type { Address } from "../model/answers.ts";
import type { Finding } from "../model/examined-host.ts";
import type { HostFacts } from "../model/host-facts.ts";

/** Without a link, it belongs to the link whose connection is dropped. */
type Blocked = Omit<Finding, "link"> & { readonly link?: "host" };

const isDropping = (rule: string): boolean => /^-A (?!FORWARD).* -j (?:DROP|REJECT)\b/.test(rule);
const rulesOf = (facts: HostFacts): readonly string[] => facts.seen.lines("firewall");

function hasPort(rule: string, port: number): boolean {
  const ranges = /(?<!! )--[ds]?ports? (\S+)/.exec(rule)?.[1]?.split(",") ?? [];
  return ranges
    .map((range) => range.split(":").map(Number))
    .some(([from = 0, to = from]) => from <= port && port <= to);
}

/** @param range an IPv4 address, with or without the length of a prefix */
function covers(range: string | undefined, address: string): boolean {
  const [, network = "", length = "32"] = /^([\d.]+)(?:\/([12]?\d|3[0-2]))?$/.exec(range ?? "") ?? [];
  if (!isIPv4(network) || !isIPv4(address)) return false;
  const list = new BlockList();
  list.addSubnet(network, Number(length));
  return list.check(address);
}

function deadRoute(facts: HostFacts, address: string): Blocked | undefined {
  const [kind = "", range = ""] = facts.columns("dead-routes").find(([, one]) => covers(one, address)) ?? [];
  if (range === "" || facts.isOwnAddress(address)) return undefined;
  return {
    link: "host",
    id: "route-blocks",
    summary: `A route of ${facts.name} discards all packets to ${address}.`,
    place: `the route ${kind} ${range}`,
    evidence: [{ file: "ip route", text: `${kind} ${range}` }],
    fix: [
      step(
        "Delete that route, and correct the tool or the file that has set it.",
        `ip route del ${quote(kind)} ${range}`,
      ),
    ],
  };
}

function blocked(facts: HostFacts, what: string, rules: readonly string[]): Blocked | undefined {
  if (rules.length === 0) return undefined;
  const deletions = rules.map((rule) => `iptables -D ${rule.split(" ").slice(1).map(quote).join(" ")}`);
  const isPlain = rules.every((rule) => rule.startsWith("-A ") && !rule.includes('"'));
  return {
    id: "firewall-blocks",
    summary: `The firewall of ${facts.name} drops ${what}.`,
    place: `iptables ${rules[0]!}`,
    evidence: rules.map((text) => ({ file: "iptables -S", text })),
    fix: [
      step("Save the rules.", "iptables -S > /root/iptables.$(date +%s)"),
      step(
        "Allow that traffic between the cluster's hosts. Also correct the tool or the file that sets the rules at boot.",
        isPlain ? deletions.join("\n") : "",
      ),
    ],
  };
}

/** Explains a connection that was seen to fail. */
export function blockingRule(facts: HostFacts, { host, port }: Address): Blocked | undefined {
  const all = rulesOf(facts);
  const route = deadRoute(facts, host);
  if (route !== undefined) return route;
  const isAbout = (rule: string): boolean =>
    hasPort(rule, port) ||
    (!/ports? |-i /.test(rule) && covers(/(?<!! )-[sd] (\S+)/.exec(rule)?.[1], host) && !facts.isOwnAddress(host));
  const rules = all.filter((rule) => isDropping(rule) && isAbout(rule));
  const isAllowed = facts.isOwnAddress(host) || all.some((rule) => rule.endsWith("ACCEPT") && hasPort(rule, port));
  return blocked(
    facts,
    `connections to port ${port}`,
    rules.length > 0 || isAllowed ? rules : all.filter((rule) => rule === "-P OUTPUT DROP"),
  );
}

/**
 * A rule that keeps all other hosts from a port, which this host's own requests do not show.
 * @param address of this host, at which they connect
 */
export function closedPort(facts: HostFacts, address: string | undefined, port: number): Blocked | undefined {
  const all = rulesOf(facts);
  const admits = (rule: string): boolean => hasPort(rule, port) || (/ -[si] /.test(rule) && !/ports? /.test(rule));
  if (all.some((rule) => /^-A (?!FORWARD|OUTPUT).*ACCEPT$/.test(rule) && admits(rule) && !rule.includes("-i lo")))
    return undefined;
  const device = facts.addresses.get(address ?? "");
  const isForAll = (rule: string): boolean => {
    const [, isNegated, source = ""] = /(! )?-s ([^\s/]+)/.exec(rule) ?? [];
    const from = /(?<!! )-i (\S+)/.exec(rule)?.[1];
    return (
      (source === "" || (isNegated !== undefined && facts.isOwnAddress(source))) && [undefined, device].includes(from)
    );
  };
  const rules = all.filter(
    (rule) => rule.startsWith("-A INPUT ") && isDropping(rule) && hasPort(rule, port) && isForAll(rule),
  );
  return blocked(facts, `connections to port ${port}`, rules);
}

export const blockedVrrp = (facts: HostFacts): Blocked | undefined =>
  rulesOf(facts).some((rule) => /-p (?:vrrp|112) .*ACCEPT/.test(rule))
    ? undefined
    : blocked(
        facts,
        "keepalived's advertisements (VRRP), so several hosts take the virtual IP",
        rulesOf(facts).filter((rule) => isDropping(rule) && /-p (?:vrrp|112) |-d 224\.0\.0\.18/.test(rule)),
      );
