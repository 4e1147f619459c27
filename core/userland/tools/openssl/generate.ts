/** openssl genrsa, genpkey and ecparam: generate private keys. */
import { type KeyObject, createPublicKey } from "node:crypto";
import { rsaKey } from "../../../base/tls/rsa-key.ts";
import { der, readDer } from "../../../base/tls/der.ts";
import { pem } from "../../../base/tls/self-signed.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { writeOutput, writePrivate } from "./files.ts";
import { CIPHERS, OpensslError, readOpenssl } from "./options.ts";
import { cipherOf, makeEc, makeKey, privateKeyText } from "./private-keys.ts";

export async function genrsa(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("genrsa", argv, "out passout", `traditional F4 f4 verbose ${CIPHERS}`);
  const [bits = "2048", ...more] = options.words;
  if (more.length > 0) throw new OpensslError("Extra arguments given.\ngenrsa: Use -help for summary.");
  if (!/^\d+$/.test(bits)) throw new OpensslError(`genrsa: Can't parse "${bits}" as a number`);
  if (Number(bits) < 512) throw new OpensslError("genrsa: Error generating RSA key: the minimum size is 512 bits");
  const key = await rsaKey(Number(bits));
  const text = await privateKeyText(
    io,
    key,
    options.has("traditional") ? "traditional" : "pkcs8",
    cipherOf(options),
    options.value("passout"),
  );
  writePrivate(io, "genrsa", options.value("out"), text);
  return 0;
}

export async function genpkey(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("genpkey", argv, "out algorithm pkeyopt pass", `quiet ${CIPHERS}`);
  const algorithm = options.value("algorithm");
  if (algorithm === undefined) throw new OpensslError("genpkey: Use -help for summary.");
  if (!/^(rsa|ec|ed25519)$/i.test(algorithm)) throw new OpensslError(`Error initializing ${algorithm} context`);
  const wrong = options
    .values("pkeyopt")
    .find(
      (option) =>
        !/^(rsa_keygen_bits:\d+|rsa_keygen_pubexp:65537|ec_paramgen_curve:.+|ec_param_enc:named_curve)$/.test(option),
    );
  if (wrong !== undefined) throw new OpensslError(`genpkey: Error setting ${wrong} parameter:`);
  const key = await makeKey(algorithm, options.values("pkeyopt")).catch(() => undefined);
  if (key === undefined) throw new OpensslError(`genpkey: Error generating ${algorithm} key`);
  writePrivate(
    io,
    "genpkey",
    options.value("out"),
    await privateKeyText(io, key, "pkcs8", cipherOf(options), options.value("pass")),
  );
  return 0;
}

/** A separate PEM block with the key's curve identifier. */
function curveBlock(key: KeyObject): string {
  const [algorithm] = readDer(readDer(createPublicKey(key).export({ type: "spki", format: "der" }))[0]!.content);
  const { tag, content } = readDer(algorithm!.content)[1]!;
  return pem("EC PARAMETERS", der(tag, content));
}

export async function ecparam(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("ecparam", argv, "name out", "genkey noout");
  const name = options.value("name");
  if (name === undefined) throw new OpensslError("Unable to load parameters from <NULL>");
  const key = await makeEc(name).catch(() => undefined);
  if (key === undefined)
    throw new OpensslError(options.has("genkey") ? "unable to generate key" : `unknown curve name (${name})`);
  const curve = options.has("noout") ? "" : curveBlock(key);
  if (options.has("genkey")) {
    writePrivate(
      io,
      "ecparam",
      options.value("out"),
      curve + (await privateKeyText(io, key, "traditional", undefined, undefined)),
    );
  } else writeOutput(io, options.value("out"), curve);
  return 0;
}
