/**
 * ip: shows a host's two interfaces and its routes, from which scripts read its address. It changes only secondary
 * addresses; use tc and iptables to inject network faults.
 */
import { isIPv4 } from "node:net";
import { currentUser } from "../../../base/platform/permissions/user.ts";
import type { SecondaryAddress } from "../../host-network.ts";
import type { ShellHost } from "../../world.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { changeAddress } from "./ip-address.ts";

interface Interface {
  readonly name: string;
  readonly flags: string;
  readonly queue: string;
  readonly state: string;
  readonly link: string;
  readonly mac: string;
  readonly addresses: readonly SecondaryAddress[];
  readonly scope: "host" | "global";
}

const PREFIX = 8;

function interfacesOf({ address, network }: ShellHost): readonly Interface[] {
  const mac = ["02", "00", ...address.split(".").map((part) => Number(part).toString(16).padStart(2, "0"))].join(":");
  const none = "00:00:00:00:00:00";
  return [
    {
      name: "lo",
      flags: "<LOOPBACK,UP,LOWER_UP>",
      queue: "mtu 65536 qdisc noqueue",
      state: "UNKNOWN",
      link: `loopback ${none} brd ${none}`,
      mac: none,
      addresses: [{ address: "127.0.0.1", prefix: PREFIX, label: "lo" }],
      scope: "host",
    },
    {
      name: "eth0",
      flags: "<BROADCAST,MULTICAST,UP,LOWER_UP>",
      queue: "mtu 1500 qdisc fq_codel",
      state: "UP",
      link: `ether ${mac} brd ff:ff:ff:ff:ff:ff`,
      mac,
      addresses: [{ address, prefix: PREFIX, label: "eth0" }, ...(network?.addresses ?? [])],
      scope: "global",
    },
  ];
}

interface Form {
  readonly brief: boolean;
  readonly oneLine: boolean;
  readonly family: "4" | "6" | undefined;
}

const briefly = ({ name, state }: Interface): string => `${name.padEnd(16)} ${state.padEnd(14)} `;
const headOf = ({ name, flags, queue, state }: Interface, number: number, mode: string): string =>
  `${number}: ${name}: ${flags} ${queue} state ${state} ${mode}group default qlen 1000`;

function addressLines(one: Interface, number: number, { brief, oneLine, family }: Form): string[] {
  if (family === "6") return [];
  if (brief) return [briefly(one) + one.addresses.map(({ address, prefix }) => `${address}/${prefix} `).join("")];
  const life = "       valid_lft forever preferred_lft forever";
  const inets = one.addresses.map(({ address, prefix, label }, at) => {
    const rank = at > 0 && prefix === PREFIX ? "secondary " : "";
    return `    inet ${address}/${prefix} scope ${one.scope} ${rank}${label}`;
  });
  if (oneLine) return inets.map((inet) => `${number}: ${one.name}${inet}\\${life}`);
  const link = family === "4" ? [] : [`    link/${one.link}`];
  return [headOf(one, number, ""), ...link, ...inets.flatMap((inet) => [inet, life])];
}

function linkLines(one: Interface, number: number, { brief, oneLine }: Form): string[] {
  if (brief) return [`${briefly(one)}${one.mac} ${one.flags} `];
  return [[headOf(one, number, "mode DEFAULT "), `    link/${one.link}`].join(oneLine ? "\\" : "\n")];
}

/** ip reads 1 as 1.0.0.0. */
const filledUp = (address: string): string => address + ".0".repeat(Math.max(0, 4 - address.split(".").length));

function routeLines(address: string, [verb, target = ""]: readonly string[], { oneLine, family }: Form): string[] {
  if (family === "6") return [];
  // no router exists at this address: all hosts are on one subnet
  const via = `via ${address.replace(/\d+$/, "254")} `;
  if (verb === "get") {
    const way = `${filledUp(target)} ${target.startsWith("127.") ? "" : via}dev eth0 src ${address} uid ${currentUser().uid} `;
    return [[way, "    cache "].join(oneLine ? "\\" : "\n")];
  }
  const all = [
    `default ${via}dev eth0 proto dhcp src ${address} metric 100 `,
    `127.0.0.0/8 dev eth0 proto kernel scope link src ${address} metric 100 `,
  ];
  return target === "default" ? all.slice(0, 1) : all;
}

/** For `ip -json`: the fields that scripts use. */
function interfaceObject(
  { name, flags, queue, state, link, mac, addresses, scope }: Interface,
  ifindex: number,
  withAddress: boolean,
): object {
  const own = {
    ifindex,
    ifname: name,
    flags: flags.slice(1, -1).split(","),
    mtu: Number(queue.split(" ")[1]),
    operstate: state,
  };
  const info = withAddress && {
    addr_info: addresses.map(({ address, prefix, label }) => ({
      family: "inet",
      local: address,
      prefixlen: prefix,
      scope,
      label,
    })),
  };
  return { ...own, link_type: link.split(" ")[0], address: mac, ...info };
}

function routeObject(line: string): object {
  const after = (word: string): string | undefined => new RegExp(` ${word} (\\S+)`).exec(line)?.[1];
  return {
    dst: line.split(" ")[0],
    gateway: after("via"),
    dev: after("dev"),
    protocol: after("proto"),
    scope: after("scope"),
    prefsrc: after("src"),
    flags: [],
  };
}

const ip: ShellCommand = async (io, shell) => {
  const { host } = shell;
  const refuse = (text: string): number => {
    io.stderr.write(`${text}\n`);
    return 1;
  };
  const has = (flag: RegExp): boolean => io.argv.some((word) => flag.test(word));
  const form: Form = {
    brief: has(/^--?br/),
    oneLine: has(/^--?o/),
    family: has(/^-4$/) ? "4" : has(/^-6$/) ? "6" : undefined,
  };
  const [given = "?", verb = "show", ...rest] = io.argv.filter(
    (word, at) => !word.startsWith("-") && !/^-f/.test(io.argv[at - 1] ?? ""),
  );
  // keywords may be abbreviated
  const object = ["address", "link", "route"].find((one) => one.startsWith(given));
  const shows = ["show", "list", "ls"].some((one) => one.startsWith(verb)) && !(object === "link" && verb === "s");
  const change = (["add", "delete"] as const).find((one) => one.startsWith(verb));
  if (object === "address" && change !== undefined) return changeAddress(io, shell, change, rest);
  if (object === undefined || !(shows || (object === "route" && verb === "get")))
    return refuse("ip: the lab supports only showing addresses, links and routes, and ip address add and del");
  // ip resolves no host names
  if (
    verb === "get" &&
    rest[0] !== undefined &&
    !isIPv4(filledUp(rest[0].replace(/\/\d+$/, ""))) &&
    !rest[0].includes(":")
  )
    return refuse(`Error: any valid prefix is expected rather than "${rest[0]}".`);
  const after = (word: string): string | undefined => (rest.includes(word) ? rest[rest.indexOf(word) + 1] : undefined);
  const asJson = (all: readonly object[]): string[] => [JSON.stringify(all, undefined, has(/^--?p/) ? 4 : undefined)];
  let lines: string[];
  if (object === "route") {
    const routes = routeLines(host.address, [verb, ...rest], form);
    lines = has(/^--?j/) ? asJson(routes.map(routeObject)) : routes;
  } else {
    const all = interfacesOf(host);
    const name =
      after("dev") ?? rest.find((word, at) => !/^(scope|up|primary)$/.test(word) && rest[at - 1] !== "scope");
    if (name !== undefined && !all.some((one) => one.name === name)) return refuse(`Device "${name}" does not exist.`);
    const isWanted = (one: Interface): boolean =>
      one.name === (name ?? one.name) && one.scope === (after("scope") ?? one.scope);
    if (has(/^--?j/))
      lines = asJson(
        all.flatMap((one, at) => (isWanted(one) ? [interfaceObject(one, at + 1, object === "address")] : [])),
      );
    else
      lines = all.flatMap((one, at) =>
        isWanted(one) ? (object === "link" ? linkLines : addressLines)(one, at + 1, form) : [],
      );
  }
  io.stdout.write(lines.map((line) => `${line}\n`).join(""));
  return 0;
};

export const commands: Commands = { ip };
