/**
 * ssh-keygen, ssh-copy-id, ssh-agent and ssh-add, for guides that begin with them. The keys are real ones and come to lie where they would;
 * but the hosts of a lab let each other in without any, so an agent has none to hold.
 */
import { generateKeyPairSync } from "node:crypto";
import { posix } from "node:path";
import { chmodSync } from "../../base/platform/permissions/fs.ts";
import { currentUser } from "../../base/platform/permissions/user.ts";
import { rsaKey } from "../../base/tls/rsa-key.ts";
import { readStdinLine } from "../../programs/password-prompt.ts";
import { fileError } from "../../base/platform/system-words.ts";
import { quote } from "../shell/quote.ts";
import type { Commands } from "./command.ts";
import { makeFolder, writeMade } from "./made.ts";
import { statOf } from "./own-path.ts";
import { fingerprintOf, sshKeyFiles } from "./ssh-key-format.ts";
import { Refusal, type Tool, tool } from "./tool.ts";

const TYPES = ["rsa", "ed25519"];
const RSA_BITS = { least: 1024, usual: 3072, most: 8192 };

const keysFolder = ({ io }: Tool): string => `${io.env["HOME"] ?? "/root"}/.ssh`;

async function ask({ io }: Tool, question: string): Promise<string> {
  io.stdout.write(question);
  return ((await readStdinLine(io)) ?? "").split("\0")[0]!;
}

async function keygen(call: Tool): Promise<number> {
  const { io, shell } = call;
  const [type, bits] = [call.value("t") ?? "rsa", Number(call.value("b") ?? RSA_BITS.usual)];
  if (!TYPES.includes(type)) throw new Refusal(`the lab supports only the key types ${TYPES.join(" and ")}, not ${type}`);
  if (type === "rsa" && !(Number.isInteger(bits) && bits >= RSA_BITS.least && bits <= RSA_BITS.most))
    throw new Refusal(`Invalid RSA key length: ${RSA_BITS.least} to ${RSA_BITS.most} bits`);
  if ((call.value("N") ?? "") !== "") throw new Refusal("the lab supports only keys without a passphrase");
  const tell = (text: string): void => void (call.has("q") || io.stdout.write(text));
  tell(`Generating public/private ${type} key pair.\n`);
  const usual = `${keysFolder(call)}/id_${type}`;
  const file = call.value("f") ?? ((await ask(call, `Enter file in which to save the key (${usual}): `)) || usual);
  if (
    statOf(io, file) !== undefined &&
    !(await ask(call, `${file} already exists.\nOverwrite (y/n)? `)).startsWith("y")
  )
    return 1;
  const comment = call.value("C") ?? `${currentUser().name}@${shell.host.hostname}`;
  const { secret, shown } = sshKeyFiles(
    type === "rsa" ? await rsaKey(bits) : generateKeyPairSync("ed25519").privateKey,
    comment,
  );
  try {
    if (posix.dirname(file) === keysFolder(call) && statOf(io, keysFolder(call)) === undefined) {
      makeFolder(io, keysFolder(call), 0o700);
      tell(`Created directory '${keysFolder(call)}'.\n`);
    }
    writeMade(io, file, Buffer.from(secret));
    chmodSync(io.path(file), 0o600);
    writeMade(io, `${file}.pub`, Buffer.from(shown));
  } catch (error) {
    io.stderr.write(`Saving key "${file}" failed: ${fileError(error)}\n`);
    return 1;
  }
  tell(`Your identification has been saved in ${file}\nYour public key has been saved in ${file}.pub\n`);
  tell(`The key fingerprint is:\n${fingerprintOf(shown)} ${comment}\n`);
  return 0;
}

async function copyId(call: Tool): Promise<number> {
  const { io, shell } = call;
  const [target, given] = [call.operand(0), call.value("i")];
  const files =
    given === undefined
      ? TYPES.map((type) => `${keysFolder(call)}/id_${type}.pub`)
      : [given.replace(/(\.pub)?$/, ".pub")];
  const file = files.find((one) => statOf(io, one) !== undefined);
  if (file === undefined)
    throw new Refusal(
      `ERROR: ${given === undefined ? "No identities found" : `failed to open ID file '${files[0]!}': No such file`}`,
    );
  let key: string | undefined;
  for await (const text of call.texts([file])) key = quote(Buffer.from(text, "latin1").toString().trim());
  if (key === undefined) return 1;
  const add = `umask 077; mkdir -p .ssh; grep -qsxF -- ${key} .ssh/authorized_keys || echo ${key} >> .ssh/authorized_keys`;
  if ((await shell.runLine(`ssh ${quote(target)} ${quote(add)}`, io, {})) !== 0) return 1;
  io.stdout.write(`\nNumber of key(s) added: 1\n\nNow try logging into the machine, with:   "ssh '${target}'"\n\n`);
  return 0;
}

export const commands: Commands = {
  "ssh-keygen": tool("ssh-keygen", "t: b: f: N,P: C: q", keygen),
  "ssh-copy-id": tool("ssh-copy-id", "i: o: p: f", copyId),
  "ssh-agent": async (io) => {
    io.stdout.write(
      io.argv.includes("-k") ? "unset SSH_AUTH_SOCK;\n" : "SSH_AUTH_SOCK=/tmp/ssh-lab/agent; export SSH_AUTH_SOCK;\n",
    );
    return 0;
  },
  "ssh-add": async (io) => {
    io.stderr.write("lab: no key was added: ssh between lab hosts needs no key\n");
    return 0;
  },
};
