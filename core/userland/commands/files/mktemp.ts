/** mktemp: creates a file or, with -d, a directory with a unique name. */
import { randomInt } from "node:crypto";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { makeDirectory, maskOf, openWithUmask } from "../shared/umask.ts";
import { lstatOf } from "../shared/file-lookup.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { closeSync } from "../../../base/platform/confinement/fs.ts";

const LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
const TRIES = 100;

function directoryOf(call: Tool, template: string): string {
  const temporary = call.io.env["TMPDIR"] || "/tmp";
  if (call.has("t")) {
    if (template.includes("/")) throw new ToolError(`invalid template, ‘${template}’, contains directory separator`);
    return call.io.env["TMPDIR"] || call.value("p") || "/tmp";
  }
  const option = call.last("p", "tmpdir");
  if (option !== undefined) {
    if (template.startsWith("/"))
      throw new ToolError(`invalid template, ‘${template}’; with --tmpdir, it may not be absolute`);
    return call.value(option) || temporary;
  }
  return call.words.length === 0 ? temporary : "";
}

function mktemp(call: Tool): void {
  const { io } = call;
  if (call.words.length > 1) throw new ToolError("too many templates", true);
  const given = call.words[0] ?? "tmp.XXXXXXXXXX";
  const suffix = call.value("suffix");
  if (suffix !== undefined && !given.endsWith("X"))
    throw new ToolError(`with --suffix, template ‘${given}’ must end in X`);
  const directory = directoryOf(call, given);
  const template = given + (suffix ?? "");
  const places = suffix === undefined ? /X{3,}(?=[^X/]*$)/.exec(template) : /X{3,}$/.exec(given);
  if (places === null) throw new ToolError(`too few X's in template ‘${template}’`);
  const whole = directory === "" ? template : `${directory.replace(/\/$/, "")}/${template}`;
  const at = whole.length - template.length + places.index;
  for (let tries = 0; tries < TRIES; tries++) {
    const drawn = Array.from(places[0], () => LETTERS[randomInt(LETTERS.length)]).join("");
    const path = whole.slice(0, at) + drawn + whole.slice(at + drawn.length);
    if (lstatOf(io, path) !== undefined) continue;
    try {
      if (call.has("u")) {
        // dry run: only print the name
      } else if (call.has("d")) makeDirectory(io, path, 0o700 & ~maskOf(io));
      else closeSync(openWithUmask(io, path, "wx", 0o600));
      io.stdout.write(`${path}\n`);
      return;
    } catch (error) {
      const text = `failed to create ${call.has("d") ? "directory" : "file"} via template ‘${whole}’: ${fileError(error)}`;
      if (!call.has("q")) throw new ToolError(text);
      call.code = 1;
      return;
    }
  }
  throw new ToolError(`failed to create via template ‘${whole}’: File exists`);
}

export const commands: Commands = {
  mktemp: tool("mktemp", "d,directory u,dry-run q,quiet p: tmpdir:: suffix: t", mktemp),
};
