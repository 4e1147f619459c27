/** Collects distinct certificates, and reports those that have expired or will soon. */
import { createHash } from "node:crypto";
import { formatCount, plural } from "../../base/text/numbers.ts";
import { certificatesIn } from "../../base/tls/chain-problem.ts";
import type { Result } from "./result.ts";
import { DAY_MS } from "./thresholds.ts";

const CONTROL_PLANE_WARNING_DAYS = 30;
/** A certificate with a shorter lifetime is renewed by a controller, and is always close to its expiry. */
const SHORT_LIVED_MS = 31 * DAY_MS;

interface Expiry {
  readonly subject: string;
  readonly notAfter: number;
  readonly shortLived: boolean;
  readonly firstUse: string;
  uses: number;
}

/** Distinct certificates. Each text is parsed once, because every namespace has a copy of the cluster's CA. */
export class Expiries {
  private readonly byText = new Map<string, Expiry | undefined>();
  private readonly byFingerprint = new Map<string, Expiry>();

  /** Soonest first. */
  get all(): Expiry[] {
    return [...this.byFingerprint.values()].sort((a, b) => a.notAfter - b.notAfter);
  }

  add(use: string, pem: string): void {
    const id = createHash("sha256").update(pem).digest("base64");
    if (!this.byText.has(id)) this.byText.set(id, this.parse(use, pem));
    const expiry = this.byText.get(id);
    if (expiry !== undefined) expiry.uses++;
  }

  /** A chain depends on its leaf. A bundle of CAs keeps old ones during a rotation, so its last one counts. */
  private parse(firstUse: string, pem: string): Expiry | undefined {
    const all = certificatesIn(pem);
    const isChain = all[0]?.ca === false && all[0].issuer !== all[0].subject;
    const [decisive] = isChain ? all : all.sort((a, b) => Date.parse(b.validTo) - Date.parse(a.validTo));
    const notAfter = Date.parse(decisive?.validTo ?? "");
    if (decisive === undefined || Number.isNaN(notAfter)) return undefined;
    // Node has no subject for a certificate with only alternative names.
    const subject = (decisive.subject || (decisive.subjectAltName ?? "no subject")).replaceAll("\n", ", ").slice(0, 80);
    const shortLived = notAfter - Date.parse(decisive.validFrom) <= SHORT_LIVED_MS;
    const expiry = this.byFingerprint.get(decisive.fingerprint256) ?? {
      subject,
      notAfter,
      shortLived,
      firstUse,
      uses: 0,
    };
    this.byFingerprint.set(decisive.fingerprint256, expiry);
    return expiry;
  }
}

const day = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

export function summarize(all: readonly Expiry[], due: readonly Expiry[], now: number, days: number): Result {
  if (due.length === 0) {
    const next = all.find(({ notAfter }) => notAfter > now);
    const first = next === undefined ? "" : `; the next expiry is on ${day(next.notAfter)}`;
    return { status: "passed", message: `${plural(all.length, "certificate")}${first}.` };
  }
  const expired = due.filter(({ notAfter }) => notAfter <= now).length;
  const counts = [
    ...(expired > 0 ? [`${plural(expired, "certificate has", "certificates have")} expired`] : []),
    ...(due.length > expired
      ? [`${plural(due.length - expired, "certificate expires", "certificates expire")} within ${days} days`]
      : []),
  ];
  return {
    status: "warning",
    message: `${counts.join(", and ")}.`,
    evidence: due.map(({ subject, notAfter, firstUse, uses }) => {
      const others = uses > 1 ? ` and ${formatCount(uses - 1)} more` : "";
      return `${notAfter <= now ? "expired" : "expires"} ${day(notAfter)}: ${firstUse}${others} (${subject})`;
    }),
  };
}

/** For certificates that the cluster cannot work without: an expired one is an error. */
export function controlPlaneExpiry({ all }: Expiries, now: number, fix: string): Result {
  const due = all.filter(
    ({ notAfter, shortLived }) => notAfter <= now + (shortLived ? 0 : CONTROL_PLANE_WARNING_DAYS * DAY_MS),
  );
  const result = {
    ...summarize(all, due, now, CONTROL_PLANE_WARNING_DAYS),
    threshold: `${CONTROL_PLANE_WARNING_DAYS} days (Quorum Lab's own)`,
  };
  if (due.length === 0) return result;
  return { ...result, fix, status: due[0]!.notAfter > now ? "warning" : "error" };
}
