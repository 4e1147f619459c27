/** Self-signed CA certificates: with a new key, with an existing key, or renewed. */
import { type KeyObject, createPublicKey } from "node:crypto";
import type { Call, Log, PemOutput } from "./call.ts";
import { certificateOf, keyOf, readCredential } from "./credentials.ts";
import { CfsslError, numbered } from "./errors.ts";
import { type Profile, DEFAULT_PROFILE, millisecondsOf, policyOf } from "./policy.ts";
import { type Request, keyFor, lacksSubject, requestFor, signingRequestFor } from "./request.ts";
import { issue } from "./sign.ts";

/** @throws CfsslError */
function profileFor({ ca }: Request, log: Log): Profile {
  const { expiry = "", pathlen = 0, pathlenzero = false } = ca ?? {};
  millisecondsOf(expiry);
  if (pathlen !== 0 && pathlenzero) log("INFO", "ignore invalid 'pathlenzero' value");
  const ca_constraint = { is_ca: true, max_path_len: pathlen, max_path_len_zero: pathlenzero };
  return { ...DEFAULT_PROFILE, usages: ["cert sign", "crl sign"], expiry: expiry || "43800h", ca_constraint };
}

export async function newCa(request: Request, call: Call): Promise<PemOutput> {
  const { log } = call;
  const profile = { ...profileFor(request, log), backdate: request.ca?.backdate ?? "", crl_url: request.crl_url };
  millisecondsOf(profile.backdate);
  const problem = lacksSubject(request) ? numbered(5300, "missing subject information") : undefined;
  const { privateKey, key, csr } = await keyFor(request, log, problem).catch((error: Error) => {
    log("ERROR", `failed to process request: ${error.message}`);
    throw error;
  });
  return {
    cert: issue(
      csr,
      { key: privateKey },
      policyOf(profile),
      call,
      request.hosts.length === 0 ? {} : { hosts: request.hosts },
    ),
    csr,
    key,
  };
}

function withKey(request: Request, key: KeyObject, call: Call): Required<Omit<PemOutput, "key">> {
  const { log } = call;
  const profile = profileFor(request, log);
  const csr = signingRequestFor(request, key, log);
  return { cert: issue(csr, { key }, policyOf(profile), call), csr };
}

/** These two steps report an error twice. */
function logged(log: Log, what: string, step: () => PemOutput): PemOutput {
  log("INFO", `re-generate a CA certificate from ${what}`);
  try {
    return step();
  } catch (error) {
    if (error instanceof CfsslError) log("ERROR", error.message);
    throw error;
  }
}

export function caWithKey(call: Call, request: Request): PemOutput {
  const { io, flags, log } = call;
  return logged(log, "CSR and CA key", () => withKey(request, keyOf(readCredential(io, flags.value("ca-key"))), call));
}

/** Renews a CA with the same name, key and lifetime, so that all certificates it has signed stay valid. */
export function renewedCa(call: Call): PemOutput {
  const { io, flags, log } = call;
  return logged(log, "CA cert and key", () => {
    const certificate = certificateOf(readCredential(io, flags.value("ca")));
    const key = keyOf(readCredential(io, flags.value("ca-key")));
    const request = requestFor(certificate);
    if (request.ca === undefined) throw new CfsslError("input certificate is not a CA cert");
    if (!certificate.publicKey.equals(createPublicKey(key)))
      throw numbered(2300, "Private key does not match public key");
    return { cert: withKey(request, key, call).cert };
  });
}
