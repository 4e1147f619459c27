/** The commands that take a JSON request: gencert, genkey, gencsr and selfsign. */
import { randomBytes } from "node:crypto";
import { readName } from "../../../base/tls/distinguished-name.ts";
import { caWithKey, newCa, renewedCa } from "./ca.ts";
import { type Call, print, readInput, tooManyArguments } from "./call.ts";
import { certificateFrom } from "./certificate.ts";
import { certificateOf, keyOf, readCredential, signingRequestOf } from "./credentials.ts";
import { CfsslError } from "./errors.ts";
import { subjectOf } from "./names.ts";
import { DEFAULT_PROFILE, millisecondsOf, profileOf } from "./policy.ts";
import {
  type Request,
  givenRequest,
  keyFor,
  requestFor,
  requestOf,
  signingRequestFor,
  withHostname,
} from "./request.ts";
import { BACKDATE_MS, issueAsCalled, missingCa } from "./sign.ts";
import { hostTime } from "../../../programs/host-time.ts";

const NO_HOSTS = `This certificate lacks a "hosts" field. This makes it unsuitable for
websites. For more information see the Baseline Requirements for the Issuance and Management
of Publicly-Trusted Certificates, v.1.1.6, from the CA/Browser Forum (https://cabforum.org);
specifically, section 10.2.3 ("Information Requirements").`;

const SELF_SIGNED = `*** WARNING ***

Self-signed certificates are dangerous. Use this self-signed
certificate at your own risk.

It is strongly recommended that these certificates NOT be used
in production.

*** WARNING ***

`;
const THREE_MONTHS = "2190h";

function ofNoAuthority(request: Request): Request {
  if (request.ca !== undefined) throw new CfsslError("ca section only permitted in initca");
  return request;
}

export async function gencert(call: Call): Promise<void> {
  const { flags, log } = call;
  if (flags.has("renewca")) return print(call, renewedCa(call));
  const given = await givenRequest(call);
  const named = { ...given, CN: flags.value("cn") || given.CN };
  if (flags.has("initca")) {
    if (flags.value("ca-key") !== "") return print(call, caWithKey(call, named));
    log("INFO", "generating a new CA key and certificate from CSR");
    return print(call, await newCa(named, call));
  }
  const request = withHostname(ofNoAuthority(named), call);
  const missing = missingCa(call);
  if (missing !== undefined) return log("ERROR", `need a ${missing}`);
  const { key, csr } = await keyFor(request, log);
  const cert = issueAsCalled(call, csr, { crlUrl: flags.value("crl") });
  if (request.hosts.length === 0) log("WARNING", NO_HOSTS);
  print(call, { cert, csr, key });
}

export async function genkey(call: Call): Promise<void> {
  const request = await givenRequest(call);
  print(call, await (call.flags.has("initca") ? newCa(request, call) : keyFor(ofNoAuthority(request), call.log)));
}

export async function gencsr(call: Call): Promise<void> {
  const { io, flags, log } = call;
  if (flags.value("key") === "")
    throw new CfsslError("private key file is required through '-key', please check with usage");
  const key = readCredential(io, flags.value("key"));
  const privateKey = keyOf(key);
  const model = flags.value("cert");
  if (model !== "" && flags.args.length > 0)
    throw new CfsslError("no argument is accepted with '-cert', please check with usage");
  const request = model === "" ? await givenRequest(call) : requestFor(certificateOf(readCredential(io, model)));
  print(call, { key, csr: signingRequestFor(withHostname(request, call), privateKey, log) });
}

export async function selfsign(call: Call): Promise<void> {
  const { io, flags, policy, log } = call;
  // it requires a host name argument, but uses the hosts in the request
  const [file, ...more] = flags.args.slice(flags.value("hostname") === "" && !flags.has("initca") ? 1 : 0);
  if (more.length > 0) throw tooManyArguments();
  const { privateKey, key, csr } = await keyFor(requestOf(await readInput(io, file)), log);
  const { subject, publicKey, extensions } = signingRequestOf(csr);
  const profile =
    policy === undefined ? { ...DEFAULT_PROFILE, expiry: THREE_MONTHS } : profileOf(policy, flags.value("profile"));
  const serial = randomBytes(8);
  serial[0]! &= 0x7f;
  const draft = {
    serial,
    subject: subjectOf(readName(subject)),
    hosts: [],
    publicKey,
    notBefore: new Date(hostTime(io) - BACKDATE_MS),
    notAfter: new Date(hostTime(io) + (millisecondsOf(profile.expiry) || millisecondsOf(THREE_MONTHS))),
    isAuthority: profile.ca_constraint.is_ca,
    pathLength: undefined,
    profile: { ...profile, crl_url: "", ocsp_url: "" },
    more: extensions,
  };
  const cert = certificateFrom(draft, { key: privateKey });
  io.stderr.write(SELF_SIGNED);
  print(call, { cert, csr, key });
}
