/** patch: applies the output of `diff`, even if the affected lines have moved. */
import { posix } from "node:path";
import { reversePatch, type StructuredPatch, type StructuredPatchHunk } from "diff";
import { fileError } from "../../../../base/platform/errno-text.ts";
import type { Commands } from "../../command.ts";
import { writeWithUmask } from "../../shared/umask.ts";
import { ToolError, type Tool, tool } from "../../shared/tool.ts";
import { applyHunk, linesOf, patchesOf, written } from "./hunks.ts";
import { existsSync, rmSync } from "../../../../base/platform/permissions/fs.ts";

/** The number of context lines at a hunk's edges that may differ. */
const FUZZ = 2;

interface Outcome {
  readonly lines: readonly string[];
  readonly failed: readonly StructuredPatchHunk[];
  /** some hunks did not apply at their stated position */
  readonly moved: boolean;
}

class Patching {
  private readonly fuzz: number;
  private readonly isTrial: boolean;

  /** @param directory the directory that contains the files */
  constructor(
    private readonly call: Tool,
    private readonly directory: string,
  ) {
    this.fuzz = Number(call.value("F") ?? FUZZ);
    this.isTrial = call.has("dry-run");
  }

  async one(patch: StructuredPatch): Promise<void> {
    const { call } = this;
    const { io } = call;
    const shown = this.nameOf(patch);
    const name = this.directory + shown;
    const isThere = existsSync(io.path(name));
    const text = isThere ? await call.text(name) : "";
    this.say(`${this.isTrial ? "checking" : "patching"} file ${shown}`);
    const { lines, failed, moved } = this.put(patch, linesOf(text), shown);
    if (failed.length > 0) call.code = 1;
    if (this.isTrial) return;
    if (failed.length > 0)
      writeWithUmask(io, `${name}.rej`, Buffer.from(`--- ${shown}\n+++ ${shown}\n${written(failed)}`, "latin1"));
    const output = call.value("o") ?? name;
    const keeps = call.has("b") || ((moved || failed.length > 0) && !call.has("no-backup-if-mismatch"));
    if (isThere && keeps && output === name)
      writeWithUmask(io, name + (call.value("z") ?? ".orig"), Buffer.from(text, "latin1"));
    if (patch.newFileName === "/dev/null" && lines.length === 0) rmSync(io.path(name), { force: true });
    else writeWithUmask(io, output, Buffer.from(lines.join(""), "latin1"));
  }

  private say(line: string): void {
    if (!this.call.has("s")) this.call.io.stdout.write(`${line}\n`);
  }

  /** Of the file names in the patch, the one that exists. */
  private nameOf(patch: StructuredPatch): string {
    const { call } = this;
    if (call.words[0] !== undefined) return call.words[0];
    const strip = call.value("p");
    const names = [patch.oldFileName, patch.newFileName]
      .flatMap((name) => (name === undefined || name === "" || name === "/dev/null" ? [] : [name]))
      .map((name) => (strip === undefined ? posix.basename(name) : name.split(/\/+/).slice(Number(strip)).join("/")));
    const name = names.find((one) => existsSync(call.io.path(this.directory + one))) ?? names.at(-1);
    if (name === undefined || name === "") throw new ToolError("**** I can't seem to find a patch in there anywhere.");
    return name;
  }

  private put({ hunks, ...patch }: StructuredPatch, text: readonly string[], shown: string): Outcome {
    const rejected = (failed: number, how: string): void =>
      this.say(
        `${failed} out of ${hunks.length} hunk${hunks.length === 1 ? "" : "s"} ${how}${this.isTrial ? "" : ` -- saving rejects to file ${shown}.rej`}`,
      );
    const isPutAlready =
      applyHunk(text, hunks[0]!, 0, this.fuzz) === undefined &&
      applyHunk(text, reversePatch({ ...patch, hunks }).hunks[0]!, 0, 0) !== undefined;
    if (isPutAlready) {
      // the user cannot be prompted
      this.say(
        `Reversed (or previously applied) patch detected!  ${this.call.has("N") ? "Skipping patch." : "Assume -R? [n] \nApply anyway? [n] \nSkipping patch."}`,
      );
      rejected(hunks.length, "ignored");
      return { lines: text, failed: hunks, moved: false };
    }
    const failed: StructuredPatchHunk[] = [];
    let [lines, moved, added, offset] = [text, false, 0, 0];
    for (const [index, hunk] of hunks.entries()) {
      const found = applyHunk(lines, hunk, added + offset, this.fuzz);
      if (found === undefined) {
        this.say(`Hunk #${index + 1} FAILED at ${hunk.oldStart}.`);
        failed.push(hunk);
        continue;
      }
      offset = found.at - Math.max(0, hunk.oldStart - 1 + added);
      if (offset !== 0 || found.fuzz > 0) {
        moved = true;
        const place = offset === 0 ? "" : ` (offset ${offset} line${offset === 1 ? "" : "s"})`;
        this.say(
          `Hunk #${index + 1} succeeded at ${found.at + 1}${found.fuzz > 0 ? ` with fuzz ${found.fuzz}` : ""}${place}.`,
        );
      }
      lines = found.lines;
      added += hunk.newLines - hunk.oldLines;
    }
    if (failed.length > 0) rejected(failed.length, "FAILED");
    return { lines, failed, moved };
  }
}

async function patch(call: Tool): Promise<void> {
  const directory = call.value("d");
  const input = call.value("i") ?? call.words[1] ?? "-";
  const text = await call.text(input).catch((error: unknown) => {
    throw new ToolError(`**** Can't open patch file ${input} : ${fileError(error)}`);
  });
  if (text === "") return;
  const patching = new Patching(call, directory === undefined ? "" : `${directory.replace(/\/$/, "")}/`);
  for (const one of patchesOf(text)) await patching.one(call.has("R") ? reversePatch(one) : one);
}

const SPEC =
  "p,strip: R,reverse N,forward i,input: d,directory: o,output: b,backup z,suffix: F,fuzz: s,quiet,silent f,force t,batch E,remove-empty-files " +
  "u,unified n,normal dry-run no-backup-if-mismatch verbose";

export const commands: Commands = { patch: tool("patch", SPEC, patch, 2) };
