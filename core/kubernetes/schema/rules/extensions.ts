/** Validation of RuntimeClasses, APIServices and CertificateSigningRequests. */
import type { KubeObject } from "../object.ts";
import { type Findings, items, part, texts, validateLabels } from "./findings.ts";
import { toleration } from "./pod.ts";

const USAGES = [
  ...[
    "any",
    "cert sign",
    "client auth",
    "code signing",
    "content commitment",
    "crl sign",
    "data encipherment",
    "decipher only",
    "digital signature",
  ],
  ...[
    "email protection",
    "encipher only",
    "ipsec end system",
    "ipsec tunnel",
    "ipsec user",
    "key agreement",
    "key encipherment",
    "microsoft sgc",
  ],
  ...["netscape sgc", "ocsp signing", "s/mime", "server auth", "signing", "timestamping"],
];

export function runtimeClass(findings: Findings, object: KubeObject): void {
  const scheduling = part(object, "scheduling");
  findings.label("handler", object["handler"]);
  validateLabels(findings, "scheduling.nodeSelector", scheduling["nodeSelector"]);
  for (const [index, one] of items(scheduling["tolerations"]).entries())
    toleration(findings, `scheduling.tolerations[${index}]`, one);
}

export function apiService(findings: Findings, object: KubeObject): void {
  const { version = "", group = "" } = part(object, "spec");
  const wanted = `${String(version)}.${String(group)}`;
  if (object.metadata.name !== wanted)
    findings.invalid(
      "metadata.name",
      object.metadata.name,
      `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(wanted)}`,
    );
}

export function signingRequest(findings: Findings, object: KubeObject): void {
  const { signerName = "", expirationSeconds } = part(object, "spec");
  const usages = texts(part(object, "spec")["usages"]);
  if (usages.length === 0) findings.required("spec.usages");
  for (const [index, usage] of usages.entries()) findings.mustBe(`spec.usages[${index}]`, usage, USAGES);
  findings.distinct(usages, (index) => `spec.usages[${index}]`);
  if (signerName === "") findings.required("spec.signerName");
  else if (String(signerName).split("/").length !== 2)
    findings.invalid(
      "spec.signerName",
      signerName,
      "must be a fully qualified domain and path of the form 'example.com/signer-name'",
    );
  if (typeof expirationSeconds === "number" && expirationSeconds < 600)
    findings.invalid(
      "spec.expirationSeconds",
      expirationSeconds,
      "may not specify a duration less than 600 seconds (10 minutes)",
    );
}
