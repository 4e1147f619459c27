/** Builds a certificate as Go's crypto/x509 does, with the same extensions in the same order. */
import { type KeyObject, createPublicKey } from "node:crypto";
import { partsOf, subjectKeyIdOf } from "../../../base/tls/certificate-parts.ts";
import { type DerValue, TAG, der, derOid, readDer } from "../../../base/tls/der.ts";
import { readName } from "../../../base/tls/distinguished-name.ts";
import {
  EXTENSION,
  type Extension,
  authorityKeyId,
  basicConstraints,
  extendedKeyUsage,
  keyUsage,
  subjectKeyId,
  standardKeyId,
} from "../../../base/tls/extensions.ts";
import { pem } from "../../../base/tls/self-signed.ts";
import { signCertificate } from "../../../base/tls/signed.ts";
import type { Signer } from "./credentials.ts";
import { numbered } from "./errors.ts";
import { signerBySize } from "./keys.ts";
import { HOST, hostsExtension } from "./names.ts";
import { type Profile, hasUsage, keyUsagesOf, purposesOf } from "./policy.ts";

const AUTHORITY_INFORMATION = "1.3.6.1.5.5.7.1.1";
const OCSP = "1.3.6.1.5.5.7.48.1";
const ISSUERS = "1.3.6.1.5.5.7.48.2";
const DISTRIBUTION_POINTS = "2.5.29.31";
const POLICIES = "2.5.29.32";
const PRACTICE_STATEMENT = "1.3.6.1.5.5.7.2.1";
const USER_NOTICE = "1.3.6.1.5.5.7.2.2";

export interface Constraints {
  readonly isAuthority: boolean;
  /** the maximum number of CAs below it; undefined for no limit */
  readonly pathLength: number | undefined;
}

export function constraintsIn(extensions: readonly Extension[]): Constraints {
  const constraints = extensions.find(({ oid }) => oid === EXTENSION.basicConstraints);
  const values = constraints === undefined ? [] : readDer(readDer(constraints.value)[0]!.content);
  return {
    isAuthority: values.some(({ tag, content }) => tag === TAG.boolean && content[0] !== 0),
    pathLength: values.find(({ tag }) => tag === TAG.integer)?.content.reduce((sum, byte) => sum * 256 + byte, 0),
  };
}

export interface Draft extends Constraints {
  readonly serial: Buffer;
  /** DER */
  readonly subject: Buffer;
  readonly hosts: readonly DerValue[];
  readonly publicKey: KeyObject;
  readonly notBefore: Date;
  readonly notAfter: Date;
  /** supplies the usages and URLs */
  readonly profile: Profile;
  /** added last, replacing other extensions of the same type */
  readonly more: readonly Extension[];
}

const uri = (text: string): Buffer => der(HOST.uri, Buffer.from(text));
const listed = (oid: string, values: readonly Buffer[]): Extension[] =>
  values.length === 0 ? [] : [{ oid, critical: false, value: der(TAG.sequence, ...values) }];

/** The certificate policies extension (RFC 5280, 4.2.1.4). @returns nothing if the profile has no policies */
export function policiesExtension({ Policies }: Profile): Extension[] {
  const policies = Policies.map(({ ID, Qualifiers }) => {
    const qualifiers = Qualifiers.map(({ Type, Value }) =>
      Type === "id-qt-cps"
        ? der(TAG.sequence, derOid(PRACTICE_STATEMENT), der(TAG.ia5String, Buffer.from(Value)))
        : der(TAG.sequence, derOid(USER_NOTICE), der(TAG.sequence, der(TAG.utf8String, Buffer.from(Value)))),
    );
    return der(TAG.sequence, derOid(ID), ...(qualifiers.length === 0 ? [] : [der(TAG.sequence, ...qualifiers)]));
  });
  return listed(POLICIES, policies);
}

/** @param issuerId the ID of the signing key, unless the certificate is self-signed */
function extensionsOf({ profile, more, ...draft }: Draft, issuerId: Buffer | undefined): Extension[] {
  const [usages, purposes] = [keyUsagesOf(profile), purposesOf(profile)];
  const places = [
    [OCSP, profile.ocsp_url] as const,
    ...profile.issuer_urls.map((url) => [ISSUERS, url] as const),
  ].filter(([, url]) => url !== "");
  const own = [
    ...(usages.length === 0 ? [] : [keyUsage(usages, true)]),
    ...(purposes.length === 0 ? [] : [extendedKeyUsage(purposes)]),
    basicConstraints(draft.isAuthority, true, draft.pathLength),
    subjectKeyId(standardKeyId(draft.publicKey)),
    ...(issuerId === undefined ? [] : [authorityKeyId(issuerId)]),
    ...listed(
      AUTHORITY_INFORMATION,
      places.map(([kind, url]) => der(TAG.sequence, derOid(kind), uri(url))),
    ),
    ...hostsExtension(draft.hosts, readName(draft.subject).length === 0),
    ...listed(
      DISTRIBUTION_POINTS,
      profile.crl_url === "" ? [] : [der(TAG.sequence, der(0xa0, der(0xa0, uri(profile.crl_url))))],
    ),
  ];
  return [...own.filter(({ oid }) => !more.some((other) => other.oid === oid)), ...more];
}

/** @returns PEM. @throws CfsslError */
export function certificateFrom(draft: Draft, { key, certificate }: Signer): string {
  if (!hasUsage(draft.profile)) throw numbered(5100, "Invalid policy: no key usage available");
  if (certificate?.publicKey.equals(createPublicKey(key)) === false)
    throw numbered(1000, "x509: provided PrivateKey doesn't match parent's PublicKey");
  const { subject: issuer, extensions } =
    certificate === undefined ? { subject: draft.subject, extensions: [] } : partsOf(certificate);
  // a certificate with its CA's subject is treated as self-signed, which is why OpenSSL rejects it and Go does not
  const issuerId = issuer.equals(draft.subject) ? undefined : subjectKeyIdOf(extensions);
  return pem(
    "CERTIFICATE",
    signCertificate({ ...draft, issuer, extensions: extensionsOf(draft, issuerId) }, signerBySize(key)),
  );
}
