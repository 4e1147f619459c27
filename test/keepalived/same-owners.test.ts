/**
 * Gives the same configurations and faults to real keepalived and to a lab. After each step, it compares the owners of
 * the address, the lines that announce a change, and the calls of the notify script.
 * KEEPALIVED_FROM and KEEPALIVED_SEEDS choose the seeds.
 */
import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "vitest";
import { PLAIN_SHAPE } from "../../core/contract/labs/state.ts";
import { subnetOf } from "../../core/programs/host-router.ts";
import { EmptyHosts } from "../kube/empty-hosts.ts";
import { hasRealKeepalived, REAL_SUBNET, RealKeepalived } from "./real-keepalived.ts";
import { HOSTS, type Step, stepsOf } from "./scenario.ts";

const { KEEPALIVED_FROM = "0", KEEPALIVED_SEEDS = "5" } = process.env;
const seeds = Array.from({ length: Number(KEEPALIVED_SEEDS) }, (_, at) => Number(KEEPALIVED_FROM) + at);
const CHANGES = /(\(VI_1\) (Entering|Changing effective|Master received)|VRRP_Script\().*/g;
/** Longer than a script's two runs and a backup's wait together. */
const QUIET_MS = 6000;
const POLL_MS = 1000;
const AT_ONCE = 17;
const TRIES = 3;

interface Side {
  readonly subnet: string;
  perform(step: Step): Promise<unknown>;
  /** its addresses, its log and its notifications */
  read(host: string): Promise<[string, string, string]>;
}

function realSide(real: RealKeepalived): Side {
  const on = (host: string, script = ""): Promise<string> => real.on(host, script.replaceAll("SUBNET", REAL_SUBNET));
  return {
    subnet: REAL_SUBNET,
    async perform({ host, both, real: { host: script, outside = ":", start } = {} }) {
      await on(host, `${both ?? ""}\n${script ?? ""}`);
      await real.run(outside);
      if (start)
        await real.on(host, "exec keepalived --dont-fork --log-console --no-syslog", `>> /run/${host}/log 2>&1 &`);
    },
    read: async (host) => [
      await real.run(`ip -n ${host} address`),
      await real.run(`cat /run/${host}/log`),
      await real.run(`cat /run/${host}/etc/notified 2> /dev/null`),
    ],
  };
}

function labSide({ lab, typed }: EmptyHosts): Side {
  const subnet = subnetOf(lab.machine("m1").address);
  return {
    subnet,
    async perform({ host, both, lab: script }) {
      if (both !== undefined) await typed(`mkdir -p /etc/keepalived\n${both.replaceAll("SUBNET", subnet)}`, host);
      // m4 has no keepalived, and keeps its power.
      if (script !== undefined) await typed(script, script.startsWith("fault") ? "m4" : host);
    },
    async read(host) {
      // A host without power has no shell.
      const { network, journal, files } = lab.machine(host);
      const notified = files.real("/etc/keepalived/notified");
      return [
        network.addresses.map(({ address, prefix }) => `inet ${address}/${prefix}`).join(),
        (await journal.read("keepalived.service")).map(({ text }) => text).join("\n"),
        existsSync(notified) ? readFileSync(notified, "utf8") : "",
      ];
    },
  };
}

/**
 * Masters with different passwords postpone each other's advertisements, so a backup is sometimes master for a moment.
 * How often depends on microseconds.
 */
const MOMENT = /\(VI_1\) Entering MASTER STATE\n.*Master received.*\n.*Entering BACKUP STATE\n/g;

/** Performs the steps on one side, and reports what each step has changed. */
class Observer {
  /** by host: the lengths of its lines and its notifications before the present step */
  private known = new Map<string, readonly number[]>();

  constructor(private readonly side: Side) {}

  async perform(step: Step): Promise<unknown> {
    await this.side.perform(step);
    let [last, since] = [await this.observe(step), Date.now()];
    while (Date.now() - since < QUIET_MS) {
      await sleep(POLL_MS);
      const next = await this.observe(step);
      if (JSON.stringify(next.seen) !== JSON.stringify(last.seen)) since = Date.now();
      last = next;
    }
    this.known = last.lengths;
    return last.seen;
  }

  private async observe({ passwordsDiffer }: Step) {
    const { subnet } = this.side;
    const [seen, lengths] = [{} as Record<string, unknown>, new Map<string, readonly number[]>()];
    for (const host of HOSTS) {
      const [addresses, log, notified] = await this.side.read(host);
      const lines = log.replaceAll(subnet, "SUBNET").match(CHANGES) ?? [];
      const calls = notified.split("\n").filter(Boolean);
      const [knownLines, knownCalls] = this.known.get(host) ?? [];
      const changes = lines
        .slice(knownLines)
        .map((line) => `${line}\n`)
        .join("");
      lengths.set(host, [lines.length, calls.length]);
      seen[host] = {
        isOwner: addresses.includes(`inet ${subnet}.100/32`),
        // Notify scripts run side by side, so their order means nothing.
        ...(passwordsDiffer
          ? { changes: changes.replace(MOMENT, "") }
          : { changes, calls: calls.slice(knownCalls).sort() }),
      };
    }
    return { seen, lengths };
  }
}

/** @throws AssertionError at the first difference */
async function compare(seed: number): Promise<void> {
  const hosts = new EmptyHosts();
  await hosts.start({ ...PLAIN_SHAPE, voters: 0, spare: 4 });
  const real = await RealKeepalived.start();
  try {
    const sides = [labSide(hosts), realSide(real)].map((side) => new Observer(side));
    const done = [`seed ${seed}`];
    for (const step of stepsOf(seed)) {
      const [ours, theirs] = await Promise.all(sides.map((side) => side.perform(step)));
      done.push(`${step.host}: ${step.title}`);
      expect(ours, done.join(", ")).toEqual(theirs);
    }
  } finally {
    real.close();
    await hosts.close();
  }
}

/** Which of two hosts acts first can depend on the phases of their timers. A real difference shows in every try. */
function compareUntilSame(seed: number, tries = TRIES): Promise<void> {
  return compare(seed).catch((error: Error & { actual?: unknown; expected?: unknown }) => {
    if (tries === 1) throw error;
    process.stderr.write(
      `trying again: ${error.message}\nours ${JSON.stringify(error.actual)}\nreal ${JSON.stringify(error.expected)}\n`,
    );
    return compareUntilSame(seed, tries - 1);
  });
}

describe.skipIf(!hasRealKeepalived)("keepalived, beside the real program (apt-get install keepalived iptables)", () => {
  // The seeds mostly wait, so many of them run at once.
  const results = new Map<number, Promise<void>>();
  beforeAll(() => {
    for (const seed of seeds) {
      const earlier = results.get(seed - AT_ONCE)?.catch(() => undefined) ?? Promise.resolve();
      results.set(
        seed,
        earlier.then(() => compareUntilSame(seed)),
      );
      results.get(seed)!.catch(() => undefined);
    }
  });

  it.for(seeds)("has the same owners and lines: seed %i", { timeout: 3_000_000 }, (seed) => results.get(seed));
});
