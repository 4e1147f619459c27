/**
 * iptables: a DROP rule between hosts cuts the lab's link between them, or blocks only etcd's peer port or VRRP. Rules with
 * any other meaning are rejected.
 */
import { resolveHost } from "../../resolve-host.ts";
import type { Commands, ShellCommand, ShellControl } from "../command.ts";
import { Arguments, ToolError } from "../../tools/text/getopt.ts";
import { addRule, dropped, droppedVrrp, type LinkRule, removeRules, rulesOf, VRRP_GROUP } from "./link-rules.ts";
import { withUsage } from "../shared/help.ts";

const OPTIONS =
  "append,A: insert,I: delete,D: check,C: policy,P: new-chain,N: table,t: source,s,src: destination,d,dst: protocol,p,proto: match,m: " +
  "dport,destination-port,dports: sport,source-port,sports: ports: in-interface,i: out-interface,o: comment: jump,j: flush,F delete-chain,X zero,Z list,L list-rules,S numeric,n " +
  "verbose,v wait,w line-numbers";

const CHAINS = ["INPUT", "FORWARD", "OUTPUT"] as const;
const NO_RULE = "Bad rule (does a matching rule exist in that chain?).";

interface Rule {
  readonly text: string;
  readonly address: string | undefined;
  readonly port: string;
  /** `--ports` matches the port on both sides of a connection. */
  readonly isOwnPort: readonly boolean[];
  readonly isVrrp: boolean;
}

/** One rule per address. @throws Refusal */
function rulesFor(shell: ShellControl, chain: string, options: Arguments): Rule[] {
  const { words } = options;
  if (chain !== "INPUT" && chain !== "OUTPUT")
    throw new ToolError(`the lab supports only the INPUT and OUTPUT chains, not ${chain}`);
  const target = options.value("jump") ?? "";
  if (target === "ACCEPT")
    throw new ToolError("ACCEPT rules are not supported: the lab accepts all traffic that no DROP rule matches");
  if (target !== "DROP")
    throw new ToolError(`the lab supports only the DROP target, not ${target || "a rule without a target"}`);
  if (words.includes("!")) throw new ToolError("the lab does not support negation (!) in rules");
  const match = options.values("match").find((one) => !/^(tcp|comment|multiport)$/.test(one));
  if (match !== undefined) throw new ToolError(`the lab does not support the match ${match}`);
  const protocol = options.value("protocol")?.replace(/^112$/, "vrrp") ?? "all";
  if (!/^(tcp|vrrp|all)$/.test(protocol))
    throw new ToolError(`the lab supports only the protocols tcp and vrrp, not ${protocol}`);
  const isToGroup = protocol !== "tcp" && options.value("destination")?.replace(/\/32$/, "") === VRRP_GROUP;
  const addressOf = (side: "source" | "destination"): string | undefined =>
    isToGroup && side === "destination" ? undefined : options.value(side);
  const [far, near] = chain === "INPUT" ? (["source", "destination"] as const) : (["destination", "source"] as const);
  const here = addressOf(near);
  if (here !== undefined && shell.world.host(here.replace(/\/32$/, ""))?.name !== shell.host.name)
    throw new ToolError(`${here} is not this host`);
  const face = options.value("in-interface") ?? options.value("out-interface") ?? "eth0";
  if (face !== "eth0") throw new ToolError(`the lab supports only the interface eth0, not ${face}`);
  const side = (["dport", "sport", "ports"] as const).find((one) => options.has(one));
  const port = side === undefined ? "" : options.value(side)!;
  if (side === "ports" && !options.values("match").includes("multiport"))
    throw new ToolError('unknown option "--ports"', true);
  const isOwnPort = side === "ports" ? [true, false] : [(chain === "INPUT") === (side === "dport")];
  const addresses = addressOf(far)?.split(",") ?? [undefined];
  return addresses.map((given) => {
    const address =
      given === undefined ? undefined : (resolveHost(shell, given.replace(/\/32$/, ""))?.address ?? given);
    const parts = [
      `-A ${chain}`,
      ...(address === undefined ? [] : [`${chain === "INPUT" ? "-s" : "-d"} ${address}/32`]),
      ...(isToGroup ? [`-d ${VRRP_GROUP}/32`] : []),
      ...(protocol === "all" ? [] : [`-p ${protocol}`]),
      ...(port === "" ? [] : [`-m ${side === "ports" ? "multiport" : "tcp"} --${side!} ${port}`]),
      "-j DROP",
    ];
    return { text: parts.join(" "), address, port, isOwnPort, isVrrp: isToGroup || protocol === "vrrp" };
  });
}

const inChain = (rules: readonly LinkRule[], chain: string | undefined): readonly LinkRule[] =>
  chain === undefined ? rules : rules.filter(({ text }) => text.startsWith(`-A ${chain} `));

/** A row of `iptables -L`. Host names are shown unless the output is numeric. */
function row({ text }: LinkRule, numeric: boolean): string {
  const anywhere = numeric ? "0.0.0.0/0" : "anywhere";
  const [from, to] = ["-s", "-d"].map((flag) => new RegExp(` ${flag} ([^ /]+)`).exec(text)?.[1] ?? anywhere);
  const [, side, port] = /--([ds]?)ports? (\S+)/.exec(text) ?? [];
  const match = side === undefined ? "" : side === "" ? ` multiport ports ${port!}` : ` tcp ${side}pt:${port!}`;
  const protocol = / -p (\S+)/.exec(text)?.[1] ?? "all";
  return `DROP       ${(numeric ? protocol.replace("vrrp", "112") : protocol).padEnd(4)} --  ${from!.padEnd(20)} ${to!.padEnd(20)}${match}\n`;
}

function listed(shell: ShellControl, chain: string | undefined, options: Arguments): string {
  const rules = rulesOf(shell, "iptables");
  const chains = chain === undefined ? CHAINS : [chain];
  if (options.has("list-rules"))
    return [
      ...chains.map((one) => `-P ${one} ACCEPT\n`),
      ...chains.flatMap((one) => inChain(rules, one).map(({ text }) => `${text}\n`)),
    ].join("");
  const numbered = options.has("line-numbers");
  const head = `${numbered ? "num  " : ""}target     prot opt source               destination         \n`;
  return chains
    .map((one) => {
      const rows = inChain(rules, one).map(
        (rule, at) => `${numbered ? String(at + 1).padEnd(5) : ""}${row(rule, options.has("numeric"))}`,
      );
      return `Chain ${one} (policy ACCEPT)\n${head}${rows.join("")}`;
    })
    .join("\n");
}

/** The rules that `-D` and `-C` select, by number or by specification. @throws Refusal if one is missing */
function found(shell: ShellControl, chain: string, options: Arguments): LinkRule[] {
  const there = inChain(rulesOf(shell, "iptables"), chain);
  const [number] = options.words;
  if (number !== undefined && /^\d+$/.test(number)) {
    const rule = there[Number(number) - 1];
    if (rule === undefined) throw new ToolError("Index of deletion too big.");
    return [rule];
  }
  return rulesFor(shell, chain, options).map(({ text }) => {
    const rule = there.find((one) => one.text === text);
    if (rule === undefined) throw new ToolError(NO_RULE);
    return rule;
  });
}

/** @returns the output @throws Refusal */
function perform(shell: ShellControl, options: Arguments): string {
  const { words } = options;
  const table = options.value("table") ?? "filter";
  // the usual cleanup commands after kubeadm have nothing to do
  const isTidy = options.has("delete-chain") || options.has("zero") || (options.has("policy") && words[0] === "ACCEPT");
  if (options.has("flush") ? /^(nat|mangle|raw)$/.test(table) : isTidy && words.length <= Number(options.has("policy")))
    return "";
  if (table !== "filter") throw new ToolError(`the lab supports only the filter table, not ${table}`);
  const [chain] = words;
  if (options.has("list") || options.has("list-rules")) return listed(shell, chain, options);
  if (options.has("flush")) {
    removeRules(shell.world.faults, inChain(rulesOf(shell, "iptables"), chain));
    return "";
  }
  const [added, deleted, checked] = [
    options.value("append") ?? options.value("insert"),
    options.value("delete"),
    options.value("check"),
  ];
  if (added !== undefined) {
    for (const { text, address, port, isOwnPort, isVrrp } of rulesFor(shell, added, options)) {
      const addresses = address === undefined ? [] : [address];
      const links = isVrrp
        ? droppedVrrp(shell, addresses, added === "INPUT")
        : isOwnPort.flatMap((isOwn) => dropped(shell, { addresses, port, isOwnPort: isOwn }));
      addRule(shell, "iptables", text, links, options.has("insert"));
    }
  } else if (deleted !== undefined) removeRules(shell.world.faults, found(shell, deleted, options));
  else if (checked !== undefined) found(shell, checked, options);
  else
    throw new ToolError("the lab supports only appending, inserting, deleting, checking, listing and flushing rules");
  return "";
}

const iptables: ShellCommand = (io, shell) => {
  const options = new Arguments(io.argv, OPTIONS);
  const wrong = options.unknown ?? options.incomplete;
  try {
    if (io.argv.length === 0) throw new ToolError("no command specified", true);
    if (wrong !== undefined)
      throw new ToolError(
        options.unknown === undefined ? `option "${wrong}" requires an argument` : `unknown option "${wrong}"`,
        true,
      );
    io.stdout.write(perform(shell, options));
    return Promise.resolve(0);
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    io.stderr.write(
      `iptables: ${error.message}\n${error.hint ? "Try `iptables -h' or 'iptables --help' for more information.\n" : ""}`,
    );
    return Promise.resolve(error.message === NO_RULE ? 1 : 2);
  }
};

export const commands: Commands = {
  iptables: withUsage("iptables -A|-I|-D|-C CHAIN RULE | -L|-S|-F [CHAIN] | -P CHAIN TARGET", OPTIONS, iptables),
};
