/** Parses the `chaos` entry of a drill's front matter, which describes the faults injected during the attempt. Pure. */

/** The kinds of fault that a chaos drill can inject. */
export const CHAOS_KINDS = [
  "killed",
  "cut",
  "isolated-leader",
  "slow-disk",
  "nospace",
  "corrupt",
  "wrong-flag",
  "expired-certificate",
  "deleted-data",
  "bad-member",
] as const;

export type ChaosKind = (typeof CHAOS_KINDS)[number];

export interface ChaosSpec {
  /** The kinds to choose from. None repeats until all have been used. */
  readonly kinds: readonly ChaosKind[];
  readonly faults: number;
  /** The time from the first fault to the last, if none is delayed. */
  readonly overMs: number;
}

interface ChaosCluster {
  readonly members: number;
  readonly tls: boolean;
  readonly flavour: string;
}

const FAULTS_MAX = 20;
const FIELDS = ["kinds", "faults", "over"];

/**
 * Parses `chaos: {faults: 5, over: 120, kinds: [killed, cut]}`: the number of faults, the period in seconds, and the
 * kinds (default: all). The drill needs at least three members, to tolerate a failure, and the systemd flavor, because
 * the faults edit that flavor's files.
 */
export function readChaos(
  value: unknown,
  { members, tls, flavour }: ChaosCluster,
  say: (message: string) => void,
): ChaosSpec | undefined {
  if (value === undefined) return undefined;
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    say(`chaos must be a map of ${FIELDS.join(", ")}`);
    return undefined;
  }
  const given = value as Record<string, unknown>;
  for (const name of Object.keys(given))
    if (!FIELDS.includes(name)) say(`chaos has no field ${name}; its fields are ${FIELDS.join(", ")}`);
  const whole = (name: string, initial: number, most: number): number => {
    const one = given[name] ?? initial;
    if (Number.isInteger(one) && (one as number) >= 1 && (one as number) <= most) return one as number;
    say(`chaos: ${name} must be an integer from 1 to ${most}`);
    return initial;
  };
  if (members < 3) say("chaos requires at least three members: a smaller cluster tolerates no failure");
  if (flavour !== "systemd") say("chaos requires flavour: systemd");
  const kinds = given["kinds"] ?? CHAOS_KINDS.filter((kind) => tls || kind !== "expired-certificate");
  const known = (Array.isArray(kinds) ? kinds : []).filter((one): one is ChaosKind =>
    (CHAOS_KINDS as readonly unknown[]).includes(one),
  );
  if (!Array.isArray(kinds) || known.length !== kinds.length || known.length === 0)
    say(`chaos: kinds must be a list of ${CHAOS_KINDS.join(", ")}`);
  if (known.includes("expired-certificate") && !tls) say("chaos: expired-certificate requires tls: true");
  return { kinds: known, faults: whole("faults", 5, FAULTS_MAX), overMs: whole("over", 120, 3600) * 1000 };
}
