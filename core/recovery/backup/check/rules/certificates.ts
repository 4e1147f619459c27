/** Rules on the expiry of certificates: those in the backup's objects, and those of --config. */
import { formatCount } from "../../../../base/text/numbers.ts";
import {
  controlPlaneExpiry,
  DAY_MS,
  Expiries,
  notChecked,
  objectText,
  type Result,
  summarize,
} from "../../../findings/index.ts";
import { at, isPlainObject, listAt, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { isEncrypted } from "../../../etcd-files/index.ts";
import { CONFIG } from "../../advice.ts";
import type { ObjectEntry } from "../../objects/object-store.ts";
import { DEFINITIONS } from "../../objects/resources.ts";
import { renewalFix } from "../../../procedures/index.ts";
import { type CheckContext, readEach } from "../context.ts";
import { newestTime } from "../write-time.ts";
import { WEBHOOK_CONFIGURATIONS } from "./webhooks.ts";

const DATA_WARNING_DAYS = 7;
/** of each resource */
const OBJECTS_MAX = 2000;
/** of the ConfigMaps with one name, which are usually the same in every namespace */
const COPIES_MAX = 100;
const TLS_SECRET_BYTES_MAX = 64 * 1024;
const CA_CONFIG_MAP = /(^|[-.])ca([-.]|$)|^extension-apiserver-authentication$/;

const fromBase64 = (text: string): string => Buffer.from(text, "base64").toString();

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
    // It takes the name of the Certificate, not of its Secret (cert-manager/cmctl, pkg/renew/renew.go).
    fix:
      due.length === 0
        ? ""
        : "Renew them, or delete the objects if they are unused. With cert-manager: cmctl renew --namespace NAMESPACE CERTIFICATE",
  };
}

export function configCertificates({ backup, config, now, platform }: CheckContext): Result | undefined {
  if (config === undefined) return undefined;
  const expiries = new Expiries();
  for (const { source, pem } of config.certificates) expiries.add(source, pem);
  const source = backup.worded(CONFIG);
  if (expiries.all.length === 0) return notChecked("Control plane certificates", `${source} with their directory`);
  const result = controlPlaneExpiry(expiries, now, renewalFix(platform?.id));
  return result.status === "error" ? { ...result, caveat: `a certificate in ${source} has expired` } : result;
}
