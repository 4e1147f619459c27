/** The program quorum-lab: `dist/bin/quorum-lab`. */
import { isOutOfSpace } from "../base/platform/errno-text.ts";
import { InputError } from "../base/platform/input-text.ts";
import { describeUnexpected, nameSources } from "../base/platform/node/source-stack.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { COMPLETION_SCRIPTS } from "./syntax/completion-scripts.ts";
import { helpText } from "./syntax/help.ts";
import { usageAdvice } from "./syntax/parse.ts";
import { UsageError } from "./syntax/usage-error.ts";
import { CommandError } from "../contract/backend.ts";
import { SELF_TEST_ADVICE } from "../contract/self-test/report.ts";
import { type Arguments, readArguments } from "./arguments.ts";
import { thisBuild, versionLine } from "./build-identity.ts";
import { requireAvailableHere } from "./host-commands.ts";

const { version } = thisBuild();
const argv = process.argv.slice(2);

nameSources();
const stop = new AbortController();
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
for (const name of SIGNALS) {
  process.on(name, () => {
    // A second signal exits at once. Members exit by themselves when this process is gone.
    // Closing a terminal sends several hangups, and nobody is waiting then.
    if (stop.signal.aborted && name !== "SIGHUP") process.exit(130);
    stop.abort(name === "SIGINT" ? "SIGINT" : "SIGTERM");
  });
}

// A closed terminal fails both streams, and an unhandled error would exit before the lab is deleted.
process.stdout.once("error", () => process.stderr.on("error", () => undefined));
// When the reader of the output is gone (`| head`) or the disk is full, stop in order: a lab may be running.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code !== "EPIPE" && !stop.signal.aborted) {
    process.stderr.write(`quorum-lab: the output is incomplete: ${error.message}\n`);
    process.once("exit", () => (process.exitCode = 1));
  }
  stop.abort("SIGTERM");
});

const LAB_COMMANDS: ReadonlySet<Arguments["command"]> = new Set([
  "serve",
  "open",
  "sh",
  "drill",
  "drill test",
  "lesson test",
  "exam",
]);
let startsLab = false;

/** These commands have nothing to clean up, and compute without a pause in which a signal's handler could run. */
function onlyComputes(args: Arguments): boolean {
  if (args.command === "lesson") return args.verb === "lint";
  return args.command === "drill" && args.verb !== "run" && args.verb !== "new" && args.report === undefined;
}

async function run(): Promise<number> {
  const args = readArguments(argv);
  requireAvailableHere(args);
  startsLab = LAB_COMMANDS.has(args.command);
  if (onlyComputes(args)) for (const name of SIGNALS) process.removeAllListeners(name);
  switch (args.command) {
    case "help":
      process.stdout.write(helpText(args.topic));
      return 0;
    case "completion":
      process.stdout.write(COMPLETION_SCRIPTS[args.shell]);
      return 0;
    case "complete":
      return (await import("./run-complete.ts")).runComplete(args.typed);
    case "version":
      process.stdout.write(`${versionLine(thisBuild())}\n`);
      return 0;
    case "info":
      if (args.check) return (await import("./run-self-test.ts")).runSelfTest(args, thisBuild(), stop.signal);
      return (await import("./run-info.ts")).runInfo(args, thisBuild());
    case "backup":
      return (await import("./backup/index.ts")).runBackup(args.input, stop.signal);
    case "check":
      return (await import("./check/index.ts")).runCheck(args.input, stop.signal);
    case "diagnose":
      return (await import("./diagnose.ts")).runDiagnose(args.input, stop.signal);
    case "salvage":
      return (await import("./salvage.ts")).runSalvage(args.input, stop.signal);
    case "replay":
      return (await import("./replay.ts")).runReplay(args.input, stop.signal);
    case "sh":
      return (await import("./run-sh.ts")).runSh(args, version, stop.signal);
    case "lab":
      return (await import("./run-lab.ts")).runLab(args, version, stop.signal);
    case "exam":
      return (await import("./run-exam.ts")).runExam(args, version, stop.signal);
    case "drill":
      return (await import("./run-drill.ts")).runDrill(args, version, stop.signal);
    case "drill test":
      return (await import("./run-drill.ts")).runDrillTest(args, version, stop.signal);
    case "class":
      return (await import("./run-class.ts")).runClass(args, version, stop.signal);
    case "lesson":
      return (await import("./run-authoring.ts")).runLesson(args);
    case "lesson test":
      return (await import("./run-lesson-test.ts")).runLessonTest(args, version, stop.signal);
    case "open":
      return (await import("./open-file.ts")).openFile(args, version, stop.signal);
    case "serve":
      return (await import("./serve-app.ts")).serveApp(args, version, stop.signal);
  }
}

/** Prints an error. @returns the exit code */
async function report(error: unknown): Promise<number> {
  if (error instanceof UsageError) {
    process.stderr.write(`quorum-lab: ${plainLine(error.message)}\n${usageAdvice(error, argv)}`);
    return 2;
  }
  if (startsLab && isOutOfSpace(error)) {
    process.stderr.write(
      `quorum-lab: the computer's disk is full (${error.message}).\nFree some space on the disk of your labs. To see their directory, run: quorum-lab info\n`,
    );
    return 1;
  }
  // Loaded here, so that help and completion do not load the lab.
  const { LabDirectoryError } = await import("../lab/index.ts");
  const isRefusal = error instanceof LabDirectoryError || error instanceof CommandError || error instanceof InputError;
  // A system error, such as a full or read-only disk, already names the cause and the path.
  const isExplained = isRefusal || (error instanceof Error && "syscall" in error);
  process.stderr.write(`quorum-lab: ${isExplained ? error.message : describeUnexpected(error)}\n`);
  if (startsLab && !isRefusal && !isAboutArgument(error)) process.stderr.write(`${SELF_TEST_ADVICE}\n`);
  return 1;
}

/** A file or a port that the user has named, about which the self-test knows nothing. */
function isAboutArgument(error: unknown): boolean {
  const { code, syscall } = Object(error) as NodeJS.ErrnoException;
  // A recursive mkdir on a read-only file system also fails with ENOENT.
  const isMissing = code === "ENOENT" && syscall !== "mkdir" && syscall !== "mkdtemp";
  return isMissing || code === "EISDIR" || code === "EADDRINUSE";
}

void run()
  .catch(report)
  .then((code) => {
    process.exitCode = code;
  });
