/** `quorum-lab backup`: chooses the subcommand, parses its options, and turns failures into exit codes. */
import { parseArgs } from "node:util";
import { BackupError } from "../../backup/backup-error.ts";
import { UsageError } from "../arguments.ts";
import { plainLine } from "../plain-line.ts";
import { ProcessCall } from "./call.ts";
import type { BackupCommand } from "./command.ts";

const COMMANDS = new Map<string, () => Promise<BackupCommand>>([
  ["check", async () => (await import("./check.ts")).check],
  ["size", async () => (await import("./size.ts")).size],
  ["get", async () => (await import("./get.ts")).get],
  ["extract", async () => (await import("./extract.ts")).extract],
  ["diff", async () => (await import("./diff.ts")).diff],
  ["serve", async () => (await import("./serve.ts")).serve],
  ["rehearse", async () => (await import("./rehearse.ts")).rehearse],
]);

const COMMON_OPTIONS = {
  json: { type: "boolean" },
  "encryption-config": { type: "string" },
  prefix: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;

const COMMON_HELP = `FILE is an etcd snapshot, a copy of member/snap/db or a data directory, also inside gzip, zstd, zip or tar.
It is never changed. Every command takes:
  --json                     print JSON
  --encryption-config FILE   the API server's EncryptionConfiguration, to decrypt aescbc, aesgcm and secretbox
  --prefix PREFIX            the --etcd-prefix of the cluster to read, if the database holds several
`;

function helpOf(commands: readonly BackupCommand[]): string {
  const one = ({ synopsis, help }: BackupCommand): string =>
    `quorum-lab backup ${synopsis}\n${help.replace(/^/gm, "    ")}\n\n`;
  return commands.map(one).join("") + COMMON_HELP;
}

function parse(command: BackupCommand, args: readonly string[], signal: AbortSignal): ProcessCall {
  try {
    const options = { ...COMMON_OPTIONS, ...command.options };
    const { positionals, values } = parseArgs({ args: [...args], options, allowPositionals: true });
    return new ProcessCall(positionals, values, signal);
  } catch (error) {
    // The rest of Node's message is about arguments that begin with a dash.
    throw new UsageError((error as Error).message.split(/\.\s/)[0]!);
  }
}

/** @param argv the arguments after `backup` @returns the exit code */
export async function runBackup(argv: readonly string[], signal: AbortSignal): Promise<number> {
  const [name = "", ...args] = argv;
  const command = await COMMANDS.get(name)?.();
  if (command === undefined) {
    const help = helpOf(await Promise.all([...COMMANDS.values()].map((load) => load())));
    if (["help", "--help", "-h"].includes(name)) return (process.stdout.write(help), 0);
    process.stderr.write(`quorum-lab: backup takes one of ${[...COMMANDS.keys()].join(", ")}\n\n${help}`);
    return 2;
  }
  let call: ProcessCall | undefined;
  // A second Ctrl-C exits at once, and must not leave a temporary copy behind.
  const close = (): void => call?.close();
  process.once("exit", close);
  let outputClosed = false;
  process.stdout.once("error", () => (outputClosed = true));
  try {
    call = parse(command, args, signal);
    if (call.flag("help")) return (process.stdout.write(helpOf([command])), 0);
    return await command.run(call);
  } catch (error) {
    close();
    // as if SIGPIPE, SIGINT or SIGTERM had ended it
    if (signal.aborted) return outputClosed ? 141 : signal.reason === "SIGINT" ? 130 : 143;
    if (error instanceof UsageError) {
      process.stderr.write(`quorum-lab: ${plainLine(error.message)}\n\n${helpOf([command])}`);
      return 2;
    }
    if (!(error instanceof BackupError)) throw error;
    process.stderr.write(`quorum-lab: ${plainLine(error.message)}\n`);
    if (call?.json === true)
      process.stdout.write(`${JSON.stringify({ error: { code: error.code, message: error.message } }, null, 2)}\n`);
    return 1;
  } finally {
    close();
  }
}
