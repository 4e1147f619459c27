/** The part of a drill's front matter that says which faults come while the learner works. Pure. */

/** Everything that can befall a control plane on chaos day. */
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
  /** what is drawn from; nothing comes twice before everything came once */
  readonly kinds: readonly ChaosKind[];
  readonly faults: number;
  /** the last one comes so long after the first, if nothing has to wait */
  readonly overMs: number;
}

interface ChaosGround {
  readonly members: number;
  readonly tls: boolean;
  readonly flavour: string;
}

const FAULTS_MAX = 20;
const FIELDS = ["kinds", "faults", "over"];

/**
 * `chaos: {faults: 5, over: 120, kinds: [killed, cut]}`: how many, in how many seconds, of which kinds (all unless said).
 * @param needs of its drill: fewer than three members have none to spare, and the faults know a systemd host's files
 */
export function readChaos(
  value: unknown,
  { members, tls, flavour }: ChaosGround,
  say: (message: string) => void,
): ChaosSpec | undefined {
  if (value === undefined) return undefined;
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    say(`chaos is a map of ${FIELDS.join(", ")}`);
    return undefined;
  }
  const given = value as Record<string, unknown>;
  for (const name of Object.keys(given))
    if (!FIELDS.includes(name)) say(`chaos has no ${name}; it has ${FIELDS.join(", ")}`);
  const whole = (name: string, initial: number, most: number): number => {
    const one = given[name] ?? initial;
    if (Number.isInteger(one) && (one as number) >= 1 && (one as number) <= most) return one as number;
    say(`chaos: ${name} is a whole number from 1 to ${most}`);
    return initial;
  };
  if (members < 3) say("chaos needs three members or more: with fewer, no fault can be mended without loss");
  if (flavour !== "systemd") say("chaos comes to hosts of the flavour systemd only");
  const kinds = given["kinds"] ?? CHAOS_KINDS.filter((kind) => tls || kind !== "expired-certificate");
  const known = (Array.isArray(kinds) ? kinds : []).filter((one): one is ChaosKind =>
    (CHAOS_KINDS as readonly unknown[]).includes(one),
  );
  if (!Array.isArray(kinds) || known.length !== kinds.length || known.length === 0)
    say(`chaos: kinds is a list of ${CHAOS_KINDS.join(", ")}`);
  if (known.includes("expired-certificate") && !tls) say("chaos: expired-certificate needs tls: true");
  return { kinds: known, faults: whole("faults", 5, FAULTS_MAX), overMs: whole("over", 120, 3600) * 1000 };
}
