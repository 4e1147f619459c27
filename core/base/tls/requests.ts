/** Certificate signing requests as Kubernetes uses them: PEM, with a user name and groups as the subject. */
import { attributeName, attributeType, derName, readName } from "./distinguished-name.ts";
import { DerError } from "./der.ts";
import { generalName, pem } from "./self-signed.ts";
import { type ReadRequest, readRequest, signerOf, signRequest } from "./signed.ts";
import type { KeyObject } from "node:crypto";
import { alternativeNames } from "./extensions.ts";

export interface Subject {
  /** CN */
  readonly name: string;
  /** O, which Kubernetes reads as groups */
  readonly organizations: readonly string[];
}

export function subjectName({ name, organizations }: Subject): Buffer {
  return derName([
    ...organizations.map((value) => ({ type: attributeType("O")!, value })),
    { type: attributeType("CN")!, value: name },
  ]);
}

/** @param subject DER */
export function subjectOf(subject: Buffer): Subject {
  const values = (wanted: string): string[] =>
    readName(subject).flatMap(({ type, value }) => (attributeName(type) === wanted ? [value] : []));
  return { name: values("CN")[0] ?? "", organizations: values("O") };
}

/** @param hosts its subject alternative names */
export function requestPem(
  subject: Subject,
  own: { readonly key: KeyObject; readonly publicKey: KeyObject },
  hosts: readonly string[] = [],
): string {
  const extensions = hosts.length === 0 ? [] : [alternativeNames(hosts.map(generalName))];
  return pem(
    "CERTIFICATE REQUEST",
    signRequest(
      { subject: subjectName(subject), publicKey: own.publicKey, extensions, attributes: [] },
      signerOf(own.key),
    ),
  );
}

/** @throws DerError, or Node's error if the public key is invalid */
export function requestOfPem(text: string): ReadRequest {
  const body = /-----BEGIN CERTIFICATE REQUEST-----([^-]*)-----END/.exec(text)?.[1];
  if (body === undefined) throw new DerError("PEM block type must be CERTIFICATE REQUEST");
  return readRequest(Buffer.from(body, "base64"));
}
