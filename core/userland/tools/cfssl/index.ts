/** The file-based commands of cfssl 1.6: creating a CA, signing certificates, and generating a revocation list. */
import type { Program, ProgramIo } from "../../../programs/program.ts";
import { type Call, finish, logTo, readFile } from "./call.ts";
import { certinfo } from "./certinfo.ts";
import { VERSION, printDefaults } from "./defaults.ts";
import { CfsslError, unsupported, numbered } from "./errors.ts";
import { type FlagKinds, readFlags } from "./flags.ts";
import { gencrl } from "./gencrl.ts";
import { gencert, gencsr, genkey, selfsign } from "./generate.ts";
import { type Policy, readPolicy } from "./policy.ts";
import { sign } from "./sign.ts";

const BY_AUTHORITY = "-ca CERT -ca-key KEY [-config FILE] [-profile NAME] [-hostname A,B]";

/** Each command's implementation and usage. */
const COMMANDS = new Map<string, readonly [(call: Call) => Promise<void> | void, ...string[]]>([
  ["certinfo", [certinfo, "-cert FILE", "-csr FILE", "-domain HOST:PORT"]],
  [
    "gencert",
    [gencert, "-initca [-ca-key KEY] CSRJSON", `${BY_AUTHORITY} [-cn NAME] CSRJSON`, "-renewca -ca CERT -ca-key KEY"],
  ],
  ["gencrl", [gencrl, "SERIALS CERT KEY [SECONDS]"]],
  ["gencsr", [gencsr, "-key KEY [-hostname A,B] CSRJSON", "-key KEY [-hostname A,B] -cert CERT"]],
  ["genkey", [genkey, "[-initca] CSRJSON"]],
  ["print-defaults", [printDefaults, "config", "csr"]],
  ["selfsign", [selfsign, "[-config FILE] [-profile NAME] HOSTNAME CSRJSON"]],
  ["sign", [sign, `${BY_AUTHORITY} CSR [SUBJECT]`]],
  ["version", [({ io }) => io.stdout.write(VERSION), ""]],
]);

/** Commands that need a server or a database. */
const COMMANDS_ELSEWHERE = [
  "bundle",
  "crl",
  "info",
  "ocspdump",
  "ocsprefresh",
  "ocspserve",
  "ocspsign",
  "revoke",
  "scan",
  "serve",
];
const FLAGS_ELSEWHERE = ["remote", "db-config", "serial", "aki"];

/** Every command takes every flag. */
const FLAGS: FlagKinds = {
  ...Object.fromEntries(
    [..."ca ca-key cert cn config crl csr domain hostname key label profile".split(" "), ...FLAGS_ELSEWHERE].map(
      (name) => [name, "text"],
    ),
  ),
  initca: "switch",
  renewca: "switch",
  loglevel: "number",
};

const USAGE = ["Usage:\nAvailable commands:", ...COMMANDS.keys()].join("\n\t");

/** @throws CfsslError */
function loadPolicy(io: ProgramIo, file: string): Policy {
  let text: string;
  try {
    text = readFile(io, file);
  } catch {
    throw numbered(5200, "could not read configuration file");
  }
  return readPolicy(text);
}

async function run(io: ProgramIo, [name, ...argv]: readonly string[]): Promise<void> {
  if (name === undefined) throw new CfsslError(`No command is given.\n${USAGE}`);
  if (COMMANDS_ELSEWHERE.includes(name)) throw new CfsslError(`Command ${name} is not supported in the lab.\n${USAGE}`);
  const [command, ...forms] = COMMANDS.get(name) ?? [];
  if (command === undefined) throw new CfsslError(`Command ${name} is not defined.\n${USAGE}`);
  const flags = readFlags(argv, FLAGS, forms.map((form) => `\tcfssl ${name} ${form}`).join("\n"));
  const elsewhere = FLAGS_ELSEWHERE.find((flag) => flags.value(flag) !== "");
  if (elsewhere !== undefined) throw unsupported(`-${elsewhere}`);
  let policy: Policy | undefined;
  try {
    if (flags.value("config") !== "") policy = loadPolicy(io, flags.value("config"));
  } catch (error) {
    throw new CfsslError(`Failed to load config file: ${(error as Error).message}`);
  }
  await command({ io, flags, policy, log: logTo(io, Number(flags.value("loglevel") || 1)) });
}

export const cfssl: Program = (io) => finish(io, () => run(io, readFlags(io.argv, {}, USAGE).args));
