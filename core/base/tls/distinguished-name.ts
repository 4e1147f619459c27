/** Distinguished names: the subject and issuer of a certificate (RFC 5280, 4.1.2.4). */
import { TAG, der, derOid, oidText, readDer } from "./der.ts";

export interface NamePart {
  /** dotted OID */
  readonly type: string;
  readonly value: string;
  /** is in the same set as the previous part, as in O=a + OU=b */
  readonly joined?: boolean;
}

/** Short name, long name, object identifier. */
const ATTRIBUTES = [
  ["CN", "commonName", "2.5.4.3"],
  ["SN", "surname", "2.5.4.4"],
  ["serialNumber", "serialNumber", "2.5.4.5"],
  ["C", "countryName", "2.5.4.6"],
  ["L", "localityName", "2.5.4.7"],
  ["ST", "stateOrProvinceName", "2.5.4.8"],
  ["street", "streetAddress", "2.5.4.9"],
  ["O", "organizationName", "2.5.4.10"],
  ["OU", "organizationalUnitName", "2.5.4.11"],
  ["title", "title", "2.5.4.12"],
  ["postalCode", "postalCode", "2.5.4.17"],
  ["GN", "givenName", "2.5.4.42"],
  ["emailAddress", "emailAddress", "1.2.840.113549.1.9.1"],
  ["UID", "userId", "0.9.2342.19200300.100.1.1"],
  ["DC", "domainComponent", "0.9.2342.19200300.100.1.25"],
] as const;

const shortNames: ReadonlyMap<string, string> = new Map(ATTRIBUTES.map(([short, , oid]) => [oid, short]));
const identifiers: ReadonlyMap<string, string> = new Map(
  ATTRIBUTES.flatMap(([short, long, oid]) => [
    [short, oid],
    [long, oid],
  ]),
);

/** @param name short, long or dotted. @returns undefined for an unknown name */
export function attributeType(name: string): string | undefined {
  return identifiers.get(name) ?? (/^\d+(\.\d+)+$/.test(name) ? name : undefined);
}

/** The short name, such as CN, or the dotted OID if there is none. */
export function attributeName(type: string): string {
  return shortNames.get(type) ?? type;
}

/**
 * The standard requires PrintableString for country and serial number, and IA5String for email addresses and domains.
 */
const FIXED: Readonly<Record<string, number>> = {
  "2.5.4.5": TAG.printableString,
  "2.5.4.6": TAG.printableString,
  "1.2.840.113549.1.9.1": TAG.ia5String,
  "0.9.2342.19200300.100.1.25": TAG.ia5String,
};

/**
 * @param text OpenSSL uses UTF8String unless the type is fixed; Go uses it only for values that are not a valid
 *   PrintableString. The canonical form, used to compare names, is all UTF8String.
 */
export function derName(parts: readonly NamePart[], text: "utf8" | "printable" | "canonical" = "utf8"): Buffer {
  const sets: Buffer[][] = [];
  for (const { type, value, joined = false } of parts) {
    const isPrintable = text === "printable" && /^[A-Za-z0-9 '()+,\-./:=?]*$/.test(value);
    const kind = isPrintable ? TAG.printableString : ((text === "utf8" ? FIXED[type] : undefined) ?? TAG.utf8String);
    const attribute = der(TAG.sequence, derOid(type), der(kind, Buffer.from(value)));
    if (joined) sets.at(-1)?.push(attribute);
    else sets.push([attribute]);
  }
  return der(TAG.sequence, ...sets.map((set) => der(TAG.set, ...set.sort(Buffer.compare))));
}

/** @param name the complete DER value. @throws DerError */
export function readName(name: Buffer): NamePart[] {
  return readDer(readDer(name)[0]!.content).flatMap((set) =>
    readDer(set.content).map(({ content }, at) => {
      const [type, value] = readDer(content);
      return { type: oidText(type!.content), value: value!.content.toString(), joined: at > 0 };
    }),
  );
}
