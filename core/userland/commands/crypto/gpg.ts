/** gpg --dearmor, which guides use to install the signing key of a package repository. */
import { existsSync } from "../../../base/platform/permissions/fs.ts";
import type { Commands } from "../command.ts";
import { writeWithUmask } from "../shared/umask.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

/** Armor headers, an empty line, the data and a checksum (RFC 4880, 6.2). */
const ARMOR = /^-----BEGIN PGP [A-Z ]+-----\r?\n(?:.+\r?\n)*?\r?\n([A-Za-z0-9+/\s]+)/m;

async function gpg(call: Tool): Promise<void> {
  if (!call.has("dearmor")) throw new ToolError("the lab supports only gpg --dearmor; to encrypt, use openssl enc");
  const [file = "-"] = call.words;
  const text = await call.text(file);
  const data = ARMOR.exec(text)?.[1];
  if (data === undefined) throw new ToolError("no valid OpenPGP data found.");
  const output = call.value("o") ?? (file === "-" ? "-" : `${file}.gpg`);
  if (output === "-") return call.io.stdout.write(Buffer.from(data, "base64"));
  if (!call.has("yes") && existsSync(call.io.path(output))) throw new ToolError("dearmoring failed: File exists");
  writeWithUmask(call.io, output, Buffer.from(data, "base64"));
}

export const commands: Commands = {
  gpg: tool("gpg", "dearmor o,output: yes batch no-tty q,quiet c,symmetric e,encrypt d,decrypt", gpg, 2),
};
