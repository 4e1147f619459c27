/**
 * ping between the hosts of a lab. It shows the effect of link faults on peer traffic: latency, jitter, stalls, packet
 * loss, duplication and partitions.
 */
import { setImmediate } from "node:timers/promises";
import { reach } from "../../resolve-host.ts";
import { pause } from "../../../base/platform/pause.ts";
import type { Commands } from "../command.ts";
import { roundTrips } from "../shared/fault-effects.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

/** How long to wait after the last packet if no reply has arrived. */
const LINGER_SECONDS = 10;
const INTERVAL_MS_MIN = 2;
const HEADER_BYTES = 8;
const IP_BYTES = 20;
/** These options set a packet's route and contents. Lab hosts have one route between them for all packets. */
const WITHOUT_EFFECT = "4 I: t: M: Q: m: p: S: l: a b B d L r U v";

function numberOf(call: Tool, option: string, usual: number): number {
  const text = call.value(option);
  if (text !== undefined && !/^\d*\.?\d+$/.test(text)) throw new ToolError(`invalid argument: '${text}'`);
  return text === undefined ? usual : Number(text);
}

/** All hosts run in the lab's process, so a reply takes one turn of its event loop. @returns ms */
async function echo(): Promise<number> {
  const started = performance.now();
  await setImmediate();
  return performance.now() - started;
}

function statistics(
  name: string,
  sent: number,
  times: readonly number[],
  doubles: number,
  errors: number,
  ms: number,
): string {
  const received = times.length - doubles;
  const loss = Number(((100 * (sent - received)) / sent).toPrecision(6));
  const counts = [`${sent} packets transmitted`, `${received} received`];
  if (doubles > 0) counts.push(`+${doubles} duplicates`);
  if (errors > 0) counts.push(`+${errors} errors`);
  const mean = times.reduce((sum, one) => sum + one, 0) / times.length;
  const deviation = Math.sqrt(times.reduce((sum, one) => sum + (one - mean) ** 2, 0) / times.length);
  const sorted = times.toSorted((a, b) => a - b);
  const rtt =
    times.length === 0
      ? ""
      : `rtt min/avg/max/mdev = ${[sorted[0]!, mean, sorted.at(-1)!, deviation].map((one) => one.toFixed(3)).join("/")} ms`;
  return `\n--- ${name} ping statistics ---\n${counts.join(", ")}, ${loss}% packet loss, time ${Math.round(ms)}ms\n${rtt}\n`;
}

async function ping(call: Tool): Promise<number> {
  const { io, shell } = call;
  const [name] = call.words;
  if (name === undefined) throw new ToolError("usage error: Destination address required");
  const isLoopback = name === "localhost" || name === "127.0.0.1";
  const reached = (): ReturnType<typeof reach> =>
    isLoopback ? { address: "127.0.0.1", host: shell.host } : reach(shell, name);
  const { address } = reached() ?? {};
  if (address === undefined) {
    call.fail(`${name}: Name or service not known`);
    return 2;
  }
  const [count, size, deadline] = [
    numberOf(call, "c", Infinity),
    numberOf(call, "s", 56),
    numberOf(call, "w", 0) * 1000,
  ];
  if (count < 1) throw new ToolError(`invalid argument: '${count}': out of range: 1 <= value <= 9223372036854775807`);
  const [interval, linger] = [
    Math.max(INTERVAL_MS_MIN, numberOf(call, "i", call.has("f") || call.has("A") ? 0 : 1) * 1000),
    numberOf(call, "W", LINGER_SECONDS) * 1000,
  ];
  const shownName = isLoopback ? name : (shell.world.host(address)?.name ?? name);
  const from = call.has("n") || name === address ? address : `${shownName} (${address})`;

  const end = new AbortController();
  const signal = AbortSignal.any([io.signal, end.signal]);
  const report = (line: string): void =>
    void (
      call.has("q") ||
      call.has("f") ||
      io.stdout.write(`${call.has("D") ? `[${(Date.now() / 1000).toFixed(6)}] ` : ""}${line}\n`)
    );
  const times: number[] = [];
  let [sent, doubles, errors, slowest, sending, answered] = [0, 0, 0, 0, 0, 0];
  const send = async (sequence: number): Promise<void> => {
    const target = reached()?.host;
    if (target === undefined) {
      // no running host has the address, so neighbor discovery fails
      errors++;
      report(`From ${shell.host.address} icmp_seq=${sequence} Destination Host Unreachable`);
    } else {
      const [trips, answer] = [roundTrips(shell, target.name).sort((a, b) => a - b), await echo()];
      for (const [copy, longer] of trips.entries()) {
        if (longer > 0) await pause(longer - (trips[copy - 1] ?? 0), signal);
        if (signal.aborted) return;
        const ms = answer + longer;
        times.push(ms);
        answered = Math.max(answered, sequence);
        slowest = Math.max(slowest, ms);
        if (copy > 0) doubles++;
        const time = ms.toFixed(ms < 1 ? 3 : ms < 10 ? 2 : ms < 100 ? 1 : 0);
        report(
          `${size + HEADER_BYTES} bytes from ${from}: icmp_seq=${sequence} ttl=64 time=${time} ms${copy > 0 ? " (DUP!)" : ""}`,
        );
      }
    }
    if (times.length - doubles + errors >= count) end.abort();
  };

  io.stdout.write(`PING ${name} (${address}) ${size}(${size + HEADER_BYTES + IP_BYTES}) bytes of data.\n`);
  if (deadline > 0) void pause(deadline, signal).then(() => end.abort());
  const started = performance.now();
  // with a deadline, ping continues until it has `count` replies
  while (!signal.aborted && (sent < count || deadline > 0)) {
    sending = performance.now() - started;
    if (call.has("O") && sent > 0 && answered < sent) report(`no answer yet for icmp_seq=${sent}`);
    void send(++sent);
    if (sent < count || deadline > 0) await pause(interval, signal);
  }
  // load on the local computer must not look like packet loss
  await echo();
  await pause(times.length > 0 ? Math.max(2 * slowest, interval) : linger, signal);
  end.abort();
  io.stdout.write(statistics(name, sent, times, doubles, errors, sending));
  return Number(times.length === 0 || (deadline > 0 && count < Infinity && times.length - doubles < count));
}

export const commands: Commands = {
  ping: tool("ping", `c: i: W: w: s: n q D O f A version,V ${WITHOUT_EFFECT}`, ping),
};
