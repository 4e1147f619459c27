/** ssh-copy-id: installs a public key on another host, although ssh between lab hosts needs none. */
import { quote } from "../../shell/quote.ts";
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { TYPES, keysDirectory } from "./ssh-key-files.ts";

async function copyId(call: Tool): Promise<number> {
  const { io, shell } = call;
  const [target, given] = [call.operand(0), call.value("i")];
  const files =
    given === undefined
      ? TYPES.map((type) => `${keysDirectory(call)}/id_${type}.pub`)
      : [given.replace(/(\.pub)?$/, ".pub")];
  const file = files.find((one) => statOf(io, one) !== undefined);
  if (file === undefined)
    throw new ToolError(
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

export const commands: Commands = { "ssh-copy-id": tool("ssh-copy-id", "i: o: p: f", copyId) };
