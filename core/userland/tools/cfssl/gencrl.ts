/**
 * cfssl gencrl: a certificate revocation list (RFC 5280, 5.1) in base64. Once decoded, it can be passed to etcd's
 * --client-crl-file.
 */
import { partsOf, subjectKeyIdOf } from "../../../base/tls/certificate-parts.ts";
import { TAG, der, derInteger, derTime } from "../../../base/tls/der.ts";
import { readName } from "../../../base/tls/distinguished-name.ts";
import { authorityKeyId, derExtensions } from "../../../base/tls/extensions.ts";
import { signerOf } from "../../../base/tls/signed.ts";
import { goQuote } from "../../../programs/go/quote.ts";
import { type Call, readInput } from "./call.ts";
import { caKeyOf, certificateOf } from "./credentials.ts";
import { CfsslError } from "./errors.ts";
import { signerBySize } from "./keys.ts";
import { subjectOf } from "./names.ts";
import { hostTime } from "../../../programs/host-time.ts";

const WEEK_S = 604_800;
const VERSION_2 = derInteger(Buffer.from([1]));

/** The real cfssl parses only the leading digits, and so would revoke the wrong certificate. */
function serialOf(line: string): Buffer {
  if (!/^\d+$/.test(line))
    throw new CfsslError(`${goQuote(line)} is not a serial number: write it in decimal, as certinfo prints it`);
  const hex = BigInt(line).toString(16);
  return derInteger(Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, "hex"));
}

function secondsOf(text: string): number {
  const problem = !/^[+-]?\d+$/.test(text)
    ? "invalid syntax"
    : Math.abs(Number(text)) >= 2 ** 31
      ? "value out of range"
      : undefined;
  if (problem !== undefined) throw new CfsslError(`strconv.ParseInt: parsing ${goQuote(text)}: ${problem}`);
  return Number(text) || WEEK_S;
}

export async function gencrl({ io, flags: { args } }: Call): Promise<void> {
  const [serials, certificate, keyText] = [
    await readInput(io, args[0]),
    await readInput(io, args[1]),
    await readInput(io, args[2]),
  ];
  const now = new Date(hostTime(io));
  const next = new Date(now.getTime() + 1000 * secondsOf(args[3]?.trim() ?? "0"));
  const { subject, extensions } = partsOf(certificateOf(certificate));
  const key = caKeyOf(io, keyText);
  const signer = key.asymmetricKeyType === "rsa" ? signerOf(key) : signerBySize(key);
  const lines = serials.split("\n").map((line) => line.trim());
  const revoked = lines.filter((line) => line !== "").map((line) => der(TAG.sequence, serialOf(line), derTime(now)));
  const id = subjectKeyIdOf(extensions);
  const body = der(
    TAG.sequence,
    VERSION_2,
    signer.algorithm,
    subjectOf(readName(subject)),
    derTime(now),
    derTime(next),
    der(TAG.sequence, ...revoked),
    ...(id === undefined ? [] : [der(0xa0, derExtensions([authorityKeyId(id)]))]),
  );
  io.stdout.write(`${signer.signed(body).toString("base64")}\n`);
}
