/** OpenSSH's key file formats (PROTOCOL.key, and RFC 4251 for the fields), without a passphrase. */
import { createHash, type KeyObject, randomBytes } from "node:crypto";

const LINE_LENGTH = 70;
const BLOCK_BYTES = 8;

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

const fields = (...all: readonly (string | Buffer)[]): Buffer =>
  Buffer.concat(all.flatMap((one) => [uint32(Buffer.byteLength(one)), Buffer.from(one)]));

/** A leading 1 bit would make the number negative. */
const positive = (bytes: Buffer): Buffer => (bytes[0]! >= 0x80 ? Buffer.concat([Buffer.of(0), bytes]) : bytes);

/** @param key Ed25519 or RSA */
export function sshKeyFiles(key: KeyObject, comment: string): { readonly secret: string; readonly shown: string } {
  const jwk = key.export({ format: "jwk" });
  const part = (name: keyof typeof jwk): Buffer => Buffer.from(String(jwk[name]), "base64url");
  const numbers = (...names: (keyof typeof jwk)[]): Buffer[] => names.map((name) => positive(part(name)));
  const [type, open, secret] =
    jwk.kty === "RSA"
      ? ["ssh-rsa", numbers("e", "n"), numbers("n", "e", "d", "qi", "p", "q")]
      : ["ssh-ed25519", [part("x")], [part("x"), Buffer.concat([part("d"), part("x")])]];
  const check = randomBytes(4);
  const body = Buffer.concat([check, check, fields(type, ...secret, comment)]);
  const padding = Array.from({ length: (BLOCK_BYTES - (body.length % BLOCK_BYTES)) % BLOCK_BYTES }, (_, at) => at + 1);
  const blob = fields(type, ...open);
  const whole = Buffer.concat([
    Buffer.from("openssh-key-v1\0"),
    fields("none", "none", ""),
    uint32(1),
    fields(blob, Buffer.concat([body, Buffer.from(padding)])),
  ]);
  const lines = whole.toString("base64").match(new RegExp(`.{1,${LINE_LENGTH}}`, "g"))!;
  return {
    secret: `-----BEGIN OPENSSH PRIVATE KEY-----\n${lines.join("\n")}\n-----END OPENSSH PRIVATE KEY-----\n`,
    shown: `${type} ${blob.toString("base64")} ${comment}\n`,
  };
}

/** @param line a line of a .pub file */
export function fingerprintOf(line: string): string {
  const sum = createHash("sha256").update(Buffer.from(line.split(" ")[1]!, "base64"));
  return `SHA256:${sum.digest("base64").replace(/=+$/, "")}`;
}
