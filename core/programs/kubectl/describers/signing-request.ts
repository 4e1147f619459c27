/** Describes CertificateSigningRequests. */
import { readDer } from "../../../base/tls/der.ts";
import { attributeName, readName } from "../../../base/tls/distinguished-name.ts";
import { EXTENSION } from "../../../base/tls/extensions.ts";
import type { ReadRequest } from "../../../base/tls/signed.ts";
import { humanDuration } from "../../../kubernetes/schema/durations.ts";
import { requestIn, requestState } from "../../../kubernetes/server/registry/signing-requests.ts";
import { textAt } from "../objects/json.ts";
import { type Describer, type Page, pairsText, timeText } from "./page.ts";

const SUBJECT = {
  Organization: "O",
  "Organizational Unit": "OU",
  Country: "C",
  Locality: "L",
  Province: "ST",
  StreetAddress: "street",
  PostalCode: "postalCode",
};
/** By their tags in RFC 5280's GeneralName. */
const IP_ADDRESS = 0x87;
const OTHER_NAMES = { "DNS Names": 0x82, "Email Addresses": 0x81, URIs: 0x86, "IP Addresses": IP_ADDRESS };

/** A URL abbreviates IPv6 addresses as Go does. */
const addressText = (bytes: Buffer): string =>
  bytes.length === 16
    ? new URL(`http://[${bytes.toString("hex").replace(/....(?!$)/g, "$&:")}]`).hostname.slice(1, -1)
    : bytes.join(".");

function listed(page: Page, title: string, values: readonly string[]): void {
  for (const [index, value] of values.entries()) page.line(0, "", index === 0 ? `${title}:` : "", value);
}

function names(page: Page, { subject, extensions }: ReadRequest): void {
  const values = (wanted: string): string[] =>
    readName(subject).flatMap(({ type, value }) => (attributeName(type) === wanted ? [value] : []));
  page.line(0, "Subject:");
  page.line(0, "", "Common Name:", values("CN").at(-1) ?? "");
  page.line(0, "", "Serial Number:", values("serialNumber").at(-1) ?? "");
  for (const [title, name] of Object.entries(SUBJECT)) listed(page, title, values(name));
  const others = extensions
    .filter(({ oid }) => oid === EXTENSION.alternativeName)
    .flatMap(({ value }) => readDer(value).flatMap(({ content }) => readDer(content)))
    .filter(({ tag }) => Object.values(OTHER_NAMES).includes(tag));
  if (others.length > 0) page.line(0, "Subject Alternative Names:");
  for (const [title, wanted] of Object.entries(OTHER_NAMES))
    listed(
      page,
      title,
      others
        .filter(({ tag }) => tag === wanted)
        .map(({ tag, content }) => (tag === IP_ADDRESS ? addressText(content) : content.toString())),
    );
}

export const describeSigningRequest: Describer = async (page, info) => {
  const { object } = info;
  const seconds = textAt(object, "spec.expirationSeconds");
  page.line(0, "Name:", info.name);
  page.line(0, "Labels:", pairsText(object.metadata.labels));
  page.line(0, "Annotations:", pairsText(object.metadata.annotations));
  page.line(0, "CreationTimestamp:", timeText(textAt(object, "metadata.creationTimestamp")));
  page.line(0, "Requesting User:", textAt(object, "spec.username"));
  page.line(0, "Signer:", textAt(object, "spec.signerName"));
  if (seconds !== "") page.line(0, "Requested Duration:", humanDuration(Number(seconds)));
  page.line(0, "Status:", requestState(object));
  names(page, requestIn(object));
  await page.events(info);
};
