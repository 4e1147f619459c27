/**
 * openssl enc and base64: password-based encryption, for example of a backup, in a format that the real openssl can
 * decrypt.
 */
import { createCipheriv, createDecipheriv, createHash, getCipherInfo, pbkdf2Sync, randomBytes } from "node:crypto";
import type { ProgramIo } from "../../../programs/program.ts";
import { openInput, writeOutput } from "./files.ts";
import { DIGESTS, OpensslError, type OpensslOptions, readOpenssl } from "./options.ts";
import { encryptionPassword } from "./pass-phrase.ts";

/** Each is also a command of its own: `openssl aes-256-cbc`. */
export const ENC_CIPHERS = ["128", "192", "256"].flatMap((bits) => [
  `aes${bits}`,
  `aes-${bits}-cbc`,
  `aes-${bits}-ctr`,
]);

const MAGIC = Buffer.from("Salted__");
const SALT_BYTES = 8;
const ROUNDS = 10_000;
const WEAK = "*** WARNING : deprecated key derivation used.\nUsing -iter or -pbkdf2 would be better.\n";

/** The key followed by the IV. */
function derived(io: ProgramIo, options: OpensslOptions, password: string, salt: Buffer, length: number): Buffer {
  const digest = options.value("md") ?? "sha256";
  if (!DIGESTS.split(" ").includes(digest))
    throw new OpensslError(`enc: Unknown option or message digest: ${digest}\nenc: Use -help for summary.`);
  const rounds = options.number("iter", ROUNDS);
  if (rounds < 1)
    throw new OpensslError(`enc: Non-positive number "${rounds}" for option -iter\nenc: Use -help for summary.`);
  if (options.has("pbkdf2") || options.has("iter")) return pbkdf2Sync(password, salt, rounds, length, digest);
  io.stderr.write(WEAK);
  // EVP_BytesToKey
  const blocks: Buffer[] = [];
  while (Buffer.concat(blocks).length < length) {
    const before = blocks.at(-1) ?? "";
    blocks.push(createHash(digest).update(before).update(password).update(salt).digest());
  }
  return Buffer.concat(blocks).subarray(0, length);
}

function saltIn(data: Buffer): Buffer {
  if (data.length < MAGIC.length + SALT_BYTES) throw new OpensslError("error reading input file");
  if (!data.subarray(0, MAGIC.length).equals(MAGIC)) throw new OpensslError("bad magic number");
  return data.subarray(MAGIC.length, MAGIC.length + SALT_BYTES);
}

function crypted(io: ProgramIo, options: OpensslOptions, cipher: string, password: string, data: Buffer): Buffer {
  const opens = options.has("d");
  const salt = options.has("nosalt") ? Buffer.alloc(0) : opens ? saltIn(data) : randomBytes(SALT_BYTES);
  const head = salt.length === 0 ? salt : Buffer.concat([MAGIC, salt]);
  const { keyLength, ivLength = 0 } = getCipherInfo(cipher)!;
  const secret = derived(io, options, password, salt, keyLength + ivLength);
  const work = (opens ? createDecipheriv : createCipheriv)(
    cipher,
    secret.subarray(0, keyLength),
    secret.subarray(keyLength),
  );
  if (!opens) return Buffer.concat([head, work.update(data), work.final()]);
  try {
    return Buffer.concat([work.update(data.subarray(head.length)), work.final()]);
  } catch {
    throw new OpensslError("bad decrypt");
  }
}

export async function enc(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl(
    "enc",
    argv,
    "in out pass k kfile md iter",
    `e d a base64 A salt nosalt pbkdf2 ${ENC_CIPHERS.join(" ")}`,
  );
  const [opens, isText] = [options.has("d"), options.has("a") || options.has("base64")];
  const cipher = ENC_CIPHERS.find((name) => options.has(name))?.replace(/^aes(\d+)$/, "aes-$1-cbc");
  const source = options.has("k")
    ? `pass:${options.value("k")}`
    : options.has("kfile")
      ? `file:${options.value("kfile")}`
      : options.value("pass");
  const password = cipher && (await encryptionPassword(io, source, cipher, opens));
  const read = await openInput(io, options.value("in"));
  const given = isText && opens ? Buffer.from(read.toString("latin1"), "base64") : read;
  const made = cipher === undefined ? given : crypted(io, options, cipher, password!, given);
  const text = (): string =>
    options.has("A") ? made.toString("base64") : made.toString("base64").replace(/.{1,64}/g, "$&\n");
  writeOutput(io, options.value("out"), isText && !opens ? text() : made);
  return 0;
}
