/** ssh-keygen: generates real keys in the usual location, although ssh between lab hosts needs none. */
import { generateKeyPairSync } from "node:crypto";
import { posix } from "node:path";
import { chmodSync } from "../../../base/platform/permissions/fs.ts";
import { currentUser } from "../../../base/platform/permissions/user.ts";
import { rsaKey } from "../../../base/tls/rsa-key.ts";
import { readStdinLine } from "../../../programs/password-prompt.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { makeDirectory, writeWithUmask } from "../shared/umask.ts";
import { statOf } from "../shared/file-lookup.ts";
import { fingerprintOf, sshKeyFiles } from "./ssh-key-format.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { TYPES, keysDirectory } from "./ssh-key-files.ts";

const RSA_BITS = { least: 1024, usual: 3072, most: 8192 };

async function ask({ io }: Tool, question: string): Promise<string> {
  io.stdout.write(question);
  return ((await readStdinLine(io)) ?? "").split("\0")[0]!;
}

async function keygen(call: Tool): Promise<number> {
  const { io, shell } = call;
  const [type, bits] = [call.value("t") ?? "rsa", Number(call.value("b") ?? RSA_BITS.usual)];
  if (!TYPES.includes(type))
    throw new ToolError(`the lab supports only the key types ${TYPES.join(" and ")}, not ${type}`);
  if (type === "rsa" && !(Number.isInteger(bits) && bits >= RSA_BITS.least && bits <= RSA_BITS.most))
    throw new ToolError(`Invalid RSA key length: ${RSA_BITS.least} to ${RSA_BITS.most} bits`);
  if ((call.value("N") ?? "") !== "") throw new ToolError("the lab supports only keys without a passphrase");
  const report = (text: string): void => void (call.has("q") || io.stdout.write(text));
  report(`Generating public/private ${type} key pair.\n`);
  const usual = `${keysDirectory(call)}/id_${type}`;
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
    if (posix.dirname(file) === keysDirectory(call) && statOf(io, keysDirectory(call)) === undefined) {
      makeDirectory(io, keysDirectory(call), 0o700);
      report(`Created directory '${keysDirectory(call)}'.\n`);
    }
    writeWithUmask(io, file, Buffer.from(secret));
    chmodSync(io.path(file), 0o600);
    writeWithUmask(io, `${file}.pub`, Buffer.from(shown));
  } catch (error) {
    io.stderr.write(`Saving key "${file}" failed: ${fileError(error)}\n`);
    return 1;
  }
  report(`Your identification has been saved in ${file}\nYour public key has been saved in ${file}.pub\n`);
  report(`The key fingerprint is:\n${fingerprintOf(shown)} ${comment}\n`);
  return 0;
}

export const commands: Commands = { "ssh-keygen": tool("ssh-keygen", "t: b: f: N,P: C: q", keygen) };
