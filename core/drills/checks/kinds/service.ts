/** The `service` check: the state of a systemd unit, and the interval of a timer. */
import * as v from "valibot";
import { parseSpan } from "../../../base/schedule/time-span.ts";
import { readUnitText } from "../../../base/systemd/unit-text.ts";
import { quote } from "../../../base/text/shell-quote.ts";
import type { UnitStatus } from "../../../userland/world.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { boolean, type Duration, duration, text } from "../fields.ts";
import { type ArgsOf, polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, each, seconds, type Verdict } from "../verdict.ts";

type Args = ArgsOf<typeof kind>;

/** A timer's interval may be this many times longer or shorter, because it can count from the end of a slow run. */
const TOLERANCE = 2;
/** From systemd.timer(5). */
const DEFAULT_ACCURACY_MS = 60_000;

function checkInterval(
  { name, timer }: UnitStatus,
  host: string,
  every: Duration,
  inspector: ClusterInspector,
): Verdict | undefined {
  const subject = `${name} on ${host}`;
  const wanted = `it should fire every ${every.text}`;
  if (timer === undefined) return bad(`${subject} is not a timer`);
  const { last, next, triggers } = timer;
  if (last === null) return bad(`${subject} has not fired yet; ${wanted}`);
  // the next time may be unknown while the service runs
  if (next === null)
    return inspector.unit(host, triggers)?.activity === "activating"
      ? undefined
      : bad(`${subject} will not fire again; ${wanted}`);
  const ratio = (next - last) / every.ms;
  return ratio > TOLERANCE || ratio < 1 / TOLERANCE
    ? bad(`${subject} fires next ${seconds(next - last)} after the last time; ${wanted}`)
    : undefined;
}

/** Reads the unit, because a lab's timers always fire on time. */
async function checkAccuracy(
  host: string,
  name: string,
  limit: Duration,
  inspector: ClusterInspector,
): Promise<Verdict | undefined> {
  const { out } = await inspector.run(host, `systemctl cat ${quote(name)}`);
  const accuracy = parseSpan(readUnitText(out).last("Timer.AccuracySec") ?? "") ?? DEFAULT_ACCURACY_MS;
  return accuracy > limit.ms
    ? bad(
        `systemd may fire ${name} on ${host} up to ${seconds(accuracy)} late; set AccuracySec= to ${limit.text} or less`,
      )
    : undefined;
}

async function inspect(host: string, args: Args, inspector: ClusterInspector): Promise<Verdict> {
  const name = args.unit;
  const unit = inspector.unit(host, name);
  if (unit === undefined) return bad(`${host} has no unit ${name}`);
  return all(
    [
      args.is !== undefined && unit.activity !== args.is
        ? bad(`${name} on ${host} is ${unit.activity}; it should be ${args.is}`)
        : undefined,
      args.enabled !== undefined && unit.enabled !== args.enabled
        ? bad(
            `${name} on ${host} is ${unit.enabled ? "enabled, so it starts" : "disabled, so it does not start"} at boot`,
          )
        : undefined,
      args.every !== undefined ? checkInterval(unit, host, args.every, inspector) : undefined,
      args.accuracy !== undefined ? await checkAccuracy(host, name, args.accuracy, inspector) : undefined,
    ],
    `${name} on ${host} is ${unit.activity}${args.enabled !== undefined ? ` and ${unit.enabled ? "enabled" : "disabled"}` : ""}`,
  );
}

export const kind = polledKind({
  name: "service",
  runs: "often",
  args: ({ hostOrHosts }) =>
    v.object({
      host: hostOrHosts,
      unit: text,
      is: v.optional(text),
      enabled: v.optional(boolean),
      every: v.optional(duration),
      accuracy: v.optional(duration),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    return each(await Promise.all(hostsIn(args.host, inspector).map((host) => inspect(host, args, inspector))));
  },
});
