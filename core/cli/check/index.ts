/** `quorum-lab check`: asks for a missing password, prints the report, and turns failures into exit codes. */
import { existsSync, statSync } from "node:fs";
import { createInterface } from "node:readline";
import { MEBIBYTE } from "../../base/platform/node/input-file.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import { TlsError } from "../../base/tls/tls-info.ts";
import type { CommandInput } from "../syntax/input.ts";
import { observe, reportOf } from "../../recovery/live/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import { findingsText } from "../findings.ts";
import { withProgress } from "../progress-line.ts";
import { readCheckArguments } from "./arguments.ts";

/** @returns the exit code @throws UsageError */
export async function runCheck(input: CommandInput, signal: AbortSignal): Promise<number> {
  try {
    const args = readCheckArguments(input, process.env);
    for (const file of args.tls ? [args.tls.trustedCaFile, args.tls.certFile, args.tls.keyFile] : []) checkSize(file);
    const user = args.user && { name: args.user.name, password: args.user.password ?? (await askPassword(signal)) };
    const report = reportOf(await withProgress("Checking", () => observe({ ...args, user, signal })), args.platform);
    process.stdout.write(args.json ? `${plainJson(report)}\n` : findingsText(report));
    return report.available && !report.findings.some(args.fails) ? 0 : 1;
  } catch (error) {
    if (signal.aborted) return signal.reason === "SIGINT" ? 130 : 143;
    if (!(error instanceof TlsError)) throw error;
    process.stderr.write(`quorum-lab: cannot use --cacert, --cert or --key: ${plainLine(error.message)}\n`);
    return 2;
  }
}

/** The TLS layer reads these files itself, and explains why one cannot be opened. @throws TlsError */
function checkSize(file: string): void {
  const stats = existsSync(file) ? statSync(file) : undefined;
  if (stats !== undefined && (stats.size > MEBIBYTE || stats.isCharacterDevice()))
    throw new TlsError(`${file} is not a file of at most 1 MiB`);
}

/** An interface without an output does not echo. The prompt goes to standard error, so that --json stays valid. */
function askPassword(signal: AbortSignal): Promise<string> {
  const terminal = process.stdin.isTTY;
  const lines = createInterface({ input: process.stdin, terminal, signal });
  if (terminal) process.stderr.write("Password: ");
  return new Promise<string>((resolve, reject) => {
    lines.once("line", resolve);
    lines.once("close", () => reject(new UsageError("--user needs a password")));
    // In raw mode, Ctrl-C is a key and not a signal.
    lines.once("SIGINT", () => process.emit("SIGINT", "SIGINT"));
  }).finally(() => {
    lines.close();
    if (terminal) process.stderr.write("\n");
  });
}
