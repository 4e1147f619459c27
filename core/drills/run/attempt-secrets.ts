/** Hides the secrets in the commands of an attempt, by the rules of a saved recording. Pure. */
import { isSubstitution, SecretFinder } from "../../contract/replay-file/secret-finder.ts";
import { typedValues } from "../../contract/replay-file/secret-values.ts";
import { TerminalSecrets } from "../../contract/replay-file/terminal-secrets.ts";
import { COMMAND_START, PROMPT_START } from "../../contract/terminals/text.ts";
import type { Report } from "./report.ts";

/** How much of each command's output is kept, so that a command which prints a log does not fill the memory. */
const OUTPUT_CHARS_MAX = 256 * 1024;
/** A shorter secret would match ordinary text. */
const REPEATED_CHARS_MIN = 4;

export class AttemptSecrets {
  private readonly terminals = new Map<object, { readonly chunks: string[]; sincePrompt: number }>();

  /** A learner may print a Secret, and type its value in a later command. */
  addOutput(terminal: object, data: string): void {
    const output = this.terminals.get(terminal) ?? { chunks: [], sincePrompt: 0 };
    this.terminals.set(terminal, output);
    if (data.includes(PROMPT_START)) output.sincePrompt = 0;
    if (output.sincePrompt < OUTPUT_CHARS_MAX) output.chunks.push(data);
    output.sincePrompt += data.length;
  }

  hideIn(report: Report): Report {
    const finder = new SecretFinder();
    // A script on standard input has no terminal, so its commands are read as if they had been typed.
    const typed = report.commands.map(({ line }) => `${PROMPT_START}# ${line}${COMMAND_START}`);
    for (const chunks of [typed, ...[...this.terminals.values()].map((one) => one.chunks)])
      new TerminalSecrets(chunks, finder);
    const hidden = new Set<string>();
    const inCommand = (line: string): string => {
      const characters = line.split("");
      const values = typedValues(line).filter((span) => !isSubstitution(line.slice(...span)));
      for (const [start, end] of [...finder.find(line), ...values]) {
        hidden.add(line.slice(start, end).replace(/^["']|["']$/g, ""));
        for (let at = start; at < end; at++) if (line[at] !== "\n") characters[at] = "*";
      }
      return characters.join("");
    };
    const commands = report.commands.map((one) => ({ ...one, line: inCommand(one.line) }));
    // A check can quote what the learner wrote. The finder would also take "secret: not found" for a secret.
    const secrets = [...hidden].filter(({ length }) => length >= REPEATED_CHARS_MIN);
    const inText = (text: string): string =>
      secrets.reduce((rest, secret) => rest.replaceAll(secret, "*".repeat(secret.length)), text);
    return {
      ...report,
      commands,
      checks: report.checks.map((one) => ({ ...one, reason: inText(one.reason) })),
      timeline: report.timeline.map((one) => ({
        ...one,
        text: one.kind === "command" ? inCommand(one.text) : one.kind === "hint" ? one.text : inText(one.text),
      })),
    };
  }
}
