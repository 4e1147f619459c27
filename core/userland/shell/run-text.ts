/**
 * Runs source text line by line, so that commands before a syntax error still run and an alias takes effect from the
 * next line.
 */
import { parse, type Statement } from "unbash";
import { withAliases } from "./aliases.ts";
import { LineAbort, ShellError } from "./control-flow.ts";
import { lineAt, readSource, type Source } from "./syntax.ts";
import type { Evaluator } from "./evaluator.ts";

/** Stops a file that sources itself. */
const NESTED_MAX = 1000;

/** Runs commands line by line. Those before a syntax error are still executed. */
export async function runText(run: Evaluator, source: Source): Promise<number> {
  const { shell } = run;
  if (shell.texts >= NESTED_MAX)
    throw new ShellError(`maximum eval and source nesting level exceeded (${NESTED_MAX})`, 1, "line");
  const { source: before, at } = shell;
  const text = source.text.endsWith("\n") ? source.text : `${source.text}\n`;
  shell.source = { file: before.file, ...source, text };
  shell.texts++;
  try {
    const reading = readSource(text.slice(0, -1));
    const script = reading.kind === "whole" ? reading.script : parse(text);
    if (script.commands.length === 0) shell.status = 0;
    if (reading.kind === "whole") await lines(run, script.commands);
    else if (reading.kind === "open" && reading.document !== undefined) {
      const { pos, delimiter } = reading.document;
      shell.at = text.length - 1;
      shell.complain(
        `warning: here-document at line ${lineAt(shell.source, pos)} delimited by end-of-file (wanted \`${delimiter?.value ?? ""}')`,
      );
      await lines(run, script.commands);
    } else {
      // an unterminated block has no end position in the tree
      const broken = script.commands.find((statement) => statement.end <= statement.pos || statement.end >= reading.at);
      const end = text.lastIndexOf("\n", Math.min(broken?.pos ?? reading.at, reading.at) - 1) + 1;
      await lines(
        run,
        script.commands.filter((statement) => statement.end > statement.pos && statement.end <= end),
      );
      shell.at = reading.at;
      const { label = "" } = source;
      shell.complain(reading.message, label);
      const start = text.lastIndexOf("\n", reading.at - 1) + 1;
      if (reading.kind === "wrong" && !shell.typed)
        shell.complain(`\`${text.slice(start, text.indexOf("\n", start))}'`, label);
      shell.status = 2;
    }
    return shell.status;
  } finally {
    shell.texts--;
    shell.source = before;
    shell.at = at;
  }
}

async function lines(run: Evaluator, statements: readonly Statement[]): Promise<void> {
  const { shell } = run;
  const { text, line, isAliased = false } = shell.source;
  let [shown, left] = [0, 0];
  for (const statement of statements) {
    // an error aborted the rest of this line
    if (statement.pos < left) continue;
    if (shell.options.has("noexec") && !shell.typed) return;
    const end = text.indexOf("\n", statement.end) + 1;
    if (shell.options.has("verbose") && end > shown)
      shell.say(2, text.slice(Math.max(shown, text.lastIndexOf("\n", statement.pos) + 1), end));
    shown = end;
    try {
      const own = text.slice(statement.pos, statement.end);
      const meant = shell.shopts.has("expand_aliases") && !isAliased ? withAliases(own, shell.aliases) : own;
      if (meant === own) await run.statement(statement, false);
      else await run.runText({ text: meant, line: lineAt({ text, line }, statement.pos), isAliased: true });
    } catch (jump) {
      if (!(jump instanceof LineAbort)) throw jump;
      shell.status = jump.status;
      left = end;
    }
  }
}
