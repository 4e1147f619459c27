/**
 * tc: implements `tc qdisc add dev eth0 root netem delay 100ms loss 5%` as faults on the links from this host to all
 * other hosts.
 */
import type { LinkFaultKind } from "../../../contract/faults/link/index.ts";
import { parseSpan } from "../../../base/schedule/time-span.ts";
import type { Commands, ShellCommand, ShellControl } from "../command.ts";
import { ToolError } from "../../tools/text/getopt.ts";
import { addRule, outgoing, removeRules, rulesOf } from "./link-rules.ts";

type Amounts = Partial<Record<LinkFaultKind, number>>;

/** tc's rate units, which distinguish bits from bytes per second. */
const RATE_UNITS: Readonly<Record<string, number>> = {
  "": 1 / 8,
  bit: 1 / 8,
  kbit: 125,
  mbit: 125_000,
  gbit: 125_000_000,
  bps: 1,
  kbps: 1000,
  mbps: 1_000_000,
};

/** Returns ms. A number without a unit is in microseconds. */
function timeOf(text = ""): number {
  const ms = parseSpan(/^[\d.]+$/.test(text) ? `${text}us` : text);
  if (ms === undefined || !Number.isFinite(ms)) throw new ToolError(`Illegal "latency"`);
  return ms;
}

function shareOf(name: string, text = ""): number {
  const percent = /^(\d+(?:\.\d+)?)%$/.exec(text)?.[1];
  if (percent === undefined || Number(percent) > 100) throw new ToolError(`Illegal "${name}"`);
  return Number(percent) / 100;
}

function rateOf(text = ""): number {
  const [, count, unit = ""] = /^(\d+(?:\.\d+)?)([a-z]*)$/i.exec(text) ?? [];
  const one = RATE_UNITS[unit.toLowerCase()];
  if (count === undefined || one === undefined) throw new ToolError(`Illegal "rate"`);
  return Math.max(1, Math.round(Number(count) * one));
}

/** @throws Refusal */
function readNetem(words: readonly string[]): Amounts {
  const amounts: Amounts = {};
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === "delay" || word === "latency") {
      const delay = timeOf(rest.shift());
      const spread = /^[\d.]+[a-z]*$/.test(rest[0] ?? "") ? Math.min(delay, timeOf(rest.shift())) : 0;
      // netem's jitter is symmetric around the delay, while the lab's is added to it
      Object.assign(amounts, { delay: delay - spread, jitter: 2 * spread });
    } else if (word === "loss" || word === "duplicate" || word === "reorder") {
      if (rest[0] === "random") rest.shift();
      amounts[word] = shareOf(word, rest.shift());
    } else if (word === "rate") amounts.bandwidth = rateOf(rest.shift());
    else if (word === "limit") rest.shift();
    else
      throw new ToolError(
        `the lab supports only the netem options delay, loss, duplicate, reorder and rate, not ${word}`,
      );
  }
  return amounts;
}

function show(shell: ShellControl, device: string | undefined): string {
  const own = device === undefined ? "dev eth0 " : "";
  const [rule] = rulesOf(shell, "tc");
  return rule === undefined
    ? `qdisc noqueue 0: ${own}root refcnt 2\n`
    : `qdisc netem 8001: ${own}root refcnt 2 limit 1000 ${rule.text}\n`;
}

/** @returns the output @throws Refusal */
function qdisc(shell: ShellControl, [verb = "show", ...words]: readonly string[]): string {
  const at = words.indexOf("dev");
  const device = at < 0 ? undefined : words[at + 1];
  if (device !== undefined && device !== "eth0" && device !== "lo")
    throw new ToolError(`Cannot find device "${device}"`);
  if (/^(show|list|ls)$/.test(verb)) return show(shell, device);
  if (!/^(add|change|replace|del|delete)$/.test(verb))
    throw new ToolError(`Command "${verb}" is unknown, try "tc qdisc help".`);
  if (device !== "eth0") throw new ToolError("the lab supports only the device eth0");
  const others = words.filter((_, index) => index !== at && index !== at + 1);
  if (others[0] !== "root")
    throw new ToolError(
      "the lab supports only one qdisc, at the root of eth0; to add latency to a single link, use `fault delay A B MS`",
    );
  const there = rulesOf(shell, "tc");
  if (verb.startsWith("del")) {
    if (there.length === 0) throw new ToolError("Error: Cannot delete qdisc with handle of zero.");
    removeRules(shell.world.faults, there);
    return "";
  }
  if (verb === "add" && there.length > 0) throw new ToolError("Error: Exclusivity flag on, cannot modify.");
  if (verb === "change" && there.length === 0)
    throw new ToolError("Error: Qdisc not found. To create specify NLM_F_CREATE flag.");
  const [kind = "", ...netem] = others.slice(others[1] === "handle" ? 3 : 1);
  if (kind !== "netem")
    throw new ToolError(`the lab supports only the netem qdisc, not ${kind || "an unspecified one"}`);
  const links = outgoing(shell, readNetem(netem));
  removeRules(shell.world.faults, there);
  addRule(shell, "tc", netem.join(" "), links);
  return "";
}

const tc: ShellCommand = (io, shell) => {
  const [object = "", ...words] = io.argv.filter((word) => !/^-[a-z]+$/.test(word));
  try {
    if (!/^q(disc)?$/.test(object))
      throw new ToolError(`the lab supports only \`tc qdisc\`, not ${object || "other objects"}`);
    io.stdout.write(qdisc(shell, words));
    return Promise.resolve(0);
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    const { message } = error;
    io.stderr.write(/^(Error|Cannot|Command|Illegal)/.test(message) ? `${message}\n` : `tc: ${message}\n`);
    return Promise.resolve(message.startsWith("Error") ? 2 : 1);
  }
};

export const commands: Commands = { tc };
