/** envsubst: substitutes environment variables in a template, such as a unit file or a manifest. */
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

const VARIABLE = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;

async function envsubst(call: Tool): Promise<void> {
  const [wanted, ...more] = call.words;
  if (more.length > 0) throw new ToolError("too many arguments");
  const names =
    wanted === undefined ? undefined : [...wanted.matchAll(VARIABLE)].map(([, bare, braced]) => bare ?? braced!);
  if (call.has("v")) {
    if (names === undefined) throw new ToolError("missing arguments");
    return call.write(names.map((name) => `${name}\n`).join(""));
  }
  const filled = (whole: string, bare: string | undefined, braced: string): string => {
    const name = bare ?? braced;
    if (names?.includes(name) === false) return whole;
    return Object.hasOwn(call.io.env, name) ? Buffer.from(call.io.env[name] ?? "").toString("latin1") : "";
  };
  call.write((await call.text("-")).replace(VARIABLE, filled));
}

export const commands: Commands = { envsubst: tool("envsubst", "v,variables", envsubst) };
