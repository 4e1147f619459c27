/** Rules on the expiry of certificates: those in the backup's objects, and those of --config. */
import { createHash } from "node:crypto";
import { certificatesIn } from "../../../base/tls/chain-problem.ts";
import { at, isPlainObject, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { isEncrypted } from "../../database/read-record.ts";
import { formatCount, plural } from "../../format.ts";
import type { ObjectEntry } from "../../objects/object-store.ts";
import { DEFINITIONS } from "../../objects/resources.ts";
import { type CheckContext, readEach } from "../context.ts";
import { DAY_MS, notChecked, objectText, type Result } from "../result.ts";
import { newestTime } from "../write-time.ts";
import { WEBHOOK_CONFIGURATIONS } from "./webhooks.ts";

const DATA_WARNING_DAYS = 7;
const CONFIG_WARNING_DAYS = 30;
/** A certificate with a shorter lifetime is renewed by a controller, and is always close to its expiry. */
const SHORT_LIVED_MS = 31 * DAY_MS;
/** of each resource */
const OBJECTS_MAX = 2000;
/** of the ConfigMaps with one name, which are usually the same in every namespace */
const COPIES_MAX = 100;
const TLS_SECRET_BYTES_MAX = 64 * 1024;
const CA_CONFIG_MAP = /(^|[-.])ca([-.]|$)|^extension-apiserver-authentication$/;

interface Expiry {
  readonly subject: string;
  readonly notAfter: number;
  readonly shortLived: boolean;
  readonly firstUse: string;
  uses: number;
}

/** Distinct certificates. Each text is parsed once, because every namespace has a copy of the cluster's CA. */
class Expiries {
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
const fromBase64 = (text: string): string => Buffer.from(text, "base64").toString();

function summarize(all: readonly Expiry[], due: readonly Expiry[], now: number, days: number): Result {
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

export async function certificates(context: CheckContext): Promise<Result | undefined> {
  const { objects, inventory, now } = context;
  if (inventory.objects === 0) return undefined;
  const expiries = new Expiries();
  const gaps: string[] = [];
  const collect = async (entries: readonly ObjectEntry[], marker: string, pems: (object: unknown) => string[]) => {
    let read = 0;
    for await (const { entry, object } of readEach(context, entries, marker)) {
      if (++read > OBJECTS_MAX) return void gaps.push(`${entry.resource} after the first ${formatCount(OBJECTS_MAX)}`);
      for (const pem of new Set(pems(object))) expiries.add(objectText(entry), pem);
    }
  };
  const secrets = objects
    .list("secrets")
    .filter(({ name, record }) => record.valueBytes <= TLS_SECRET_BYTES_MAX && !name.startsWith("sh.helm.release."));
  if (secrets.some(({ record }) => isEncrypted(record) && !objects.keyring.has(record.encoding)))
    gaps.push("encrypted Secrets");
  await collect(secrets, "tls.crt", (secret) => {
    const data = at(secret, "data");
    return isPlainObject(data) && typeof data["tls.crt"] === "string" ? [fromBase64(data["tls.crt"])] : [];
  });
  const copies = new Map<string, number>();
  const configMaps = objects
    .list("configmaps")
    .filter(
      ({ name }) => CA_CONFIG_MAP.test(name) && copies.set(name, (copies.get(name) ?? 0) + 1).get(name)! <= COPIES_MAX,
    );
  await collect(configMaps, "BEGIN CERTIFICATE", (configMap) => {
    const data = at(configMap, "data");
    return Object.values(isPlainObject(data) ? data : {}).filter((value) => typeof value === "string");
  });
  for (const resource of WEBHOOK_CONFIGURATIONS)
    await collect(objects.list(resource), "", (configuration) =>
      listAt(configuration, "webhooks").map((webhook) => fromBase64(textAt(webhook, "clientConfig.caBundle"))),
    );
  await collect(objects.list("apiservices.apiregistration.k8s.io"), "", (service) => [
    fromBase64(textAt(service, "spec.caBundle")),
  ]);
  await collect(objects.list(DEFINITIONS), "Webhook", (definition) => [
    fromBase64(textAt(definition, "spec.conversion.webhook.clientConfig.caBundle")),
  ]);

  const { all } = expiries;
  if (all.length === 0 && gaps.length > 0) return notChecked("Certificates", "the keys of the encrypted Secrets");
  const takenMs = newestTime(context, inventory.newest)?.ms ?? now;
  const due = all.filter(
    ({ notAfter, shortLived }) => notAfter <= (shortLived ? takenMs : now + DATA_WARNING_DAYS * DAY_MS),
  );
  const result = summarize(all, due, now, DATA_WARNING_DAYS);
  return {
    ...result,
    message: result.message + (gaps.length > 0 ? ` Not checked: ${gaps.join(", ")}.` : ""),
    threshold: `${DATA_WARNING_DAYS} days (kubernetes-mixin's alert KubeClientCertificateExpiration)`,
    fix:
      due.length === 0
        ? ""
        : "Renew them, or delete the objects if they are unused. With cert-manager: cmctl renew -n NAMESPACE NAME",
  };
}

export function configCertificates({ config, now }: CheckContext): Result | undefined {
  if (config === undefined) return undefined;
  const expiries = new Expiries();
  for (const { source, pem } of config.certificates) expiries.add(source, pem);
  const { all } = expiries;
  if (all.length === 0) return notChecked("Control plane certificates", "--config with their directory");
  const due = all.filter(
    ({ notAfter, shortLived }) => notAfter <= now + (shortLived ? 0 : CONFIG_WARNING_DAYS * DAY_MS),
  );
  const result = {
    ...summarize(all, due, now, CONFIG_WARNING_DAYS),
    threshold: `${CONFIG_WARNING_DAYS} days (Quorum Lab's own)`,
  };
  if (due.length === 0) return result;
  const fix = "Renew them and restart the control plane. With kubeadm: kubeadm certs renew all";
  return due[0]!.notAfter > now
    ? { ...result, fix }
    : { ...result, fix, status: "error", caveat: "a certificate in --config has expired" };
}
