/** openssl dgst and rand: file digests, signatures and random bytes. */
import { createHash, createHmac, randomBytes, sign, verify } from "node:crypto";
import type { ProgramIo } from "../../../programs/program.ts";
import { openInput, writeOutput } from "./files.ts";
import { colons } from "./hex.ts";
import { DIGESTS, OpensslError, readOpenssl } from "./options.ts";
import { loadKey, loadPrivateKey } from "./private-keys.ts";
import { fileError } from "../../../base/platform/errno-text.ts";

/** The names that openssl prints for explicitly selected digests. */
const TITLES: Readonly<Record<string, string>> = {
  sha1: "SHA1",
  sha256: "SHA2-256",
  sha384: "SHA2-384",
  sha512: "SHA2-512",
  md5: "MD5",
};

export async function dgst(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("dgst", argv, "out sign verify signature hmac passin", `hex binary r c ${DIGESTS}`);
  const named = DIGESTS.split(" ").find((name) => options.has(name));
  const digest = named ?? "sha256";
  const check = options.value("verify");
  const signer = options.has("sign")
    ? await loadPrivateKey(io, options.value("sign"), "private key", options.value("passin"))
    : undefined;
  const hmac = options.value("hmac");
  const title = `${hmac === undefined ? "" : "HMAC-"}${named === undefined ? "SHA256" : TITLES[digest]!}`;
  const parts: Buffer[] = [];
  let code = 0;
  for (const file of options.words.length === 0 ? [undefined] : options.words) {
    const data = await openInput(io, file).catch((error: Error) => fileError(error.cause));
    if (typeof data === "string") {
      io.stderr.write(`${file!}: ${data}\n`);
      code = 1;
    } else if (check !== undefined) {
      if (!options.has("signature")) throw new OpensslError("No signature to verify: use the -signature option");
      const holds = verify(
        digest,
        data,
        await loadKey(io, check, "public key", undefined),
        await openInput(io, options.value("signature")),
      );
      parts.push(Buffer.from(holds ? "Verified OK\n" : "Verification failure\n"));
      if (!holds) code = 1;
    } else {
      const sum =
        signer !== undefined
          ? sign(digest, data, signer)
          : (hmac === undefined ? createHash(digest) : createHmac(digest, hmac)).update(data).digest();
      const text = options.has("c") ? colons(sum) : sum.toString("hex");
      if (options.has("binary") || (signer !== undefined && !options.has("hex"))) parts.push(sum);
      else
        parts.push(
          Buffer.from(options.has("r") ? `${text} *${file ?? "stdin"}\n` : `${title}(${file ?? "stdin"})= ${text}\n`),
        );
    }
  }
  writeOutput(io, options.value("out"), Buffer.concat(parts));
  return code;
}

/** A multiple of the bytes in one base64 line. */
const RANDOM_BYTES = 48 * 4096;

export async function rand(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("rand", argv, "out", "base64 hex");
  const [count = "0"] = options.words;
  if (!/^\d+$/.test(count))
    throw new OpensslError(`rand: Can't parse "${count}" as a number\nrand: Use -help for summary.`);
  const file = options.value("out");
  const kept: Buffer[] = [];
  const put = (data: Buffer | string): void =>
    file === undefined ? io.stdout.write(data) : void kept.push(Buffer.from(data as Buffer));
  for (let left = Number(count); left > 0; left -= RANDOM_BYTES) {
    const bytes = randomBytes(Math.min(left, RANDOM_BYTES));
    put(
      options.has("hex")
        ? bytes.toString("hex")
        : options.has("base64")
          ? bytes.toString("base64").replace(/.{1,64}/g, "$&\n")
          : bytes,
    );
    await io.stdout.drained?.();
    await io.job?.heed();
  }
  if (options.has("hex")) put("\n");
  if (file !== undefined) writeOutput(io, file, Buffer.concat(kept));
  return 0;
}
