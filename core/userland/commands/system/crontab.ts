/** crontab(1): manages a user's crontab. It installs a file only if cron can parse it. */
import { dirname } from "node:path";
import { CrontabError, parseCrontab } from "../../../base/schedule/crontab.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { runEditor } from "../shared/run-editor.ts";
import { currentUser } from "../../../base/platform/permissions/user.ts";
import { writeWithUmask } from "../shared/umask.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import * as asCaller from "../../../base/platform/permissions/fs.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "../../../base/platform/confinement/fs.ts";

const OPTIONS = "u: l e r i";
const USAGE = `usage: crontab [-u user] FILE     install FILE ("-": standard input)
       crontab [-u user] -l       print the crontab
       crontab [-u user] -e       edit it
       crontab [-u user] -r       remove it
`;
const EMPTY = `# Each line: minute hour day-of-month month day-of-week command
# m h  dom mon dow   command
`;

const crontab: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, OPTIONS);
  const user = options.value("u") ?? currentUser().name;
  if (options.unknown !== undefined || options.incomplete !== undefined || !/^[\w-]+$/.test(user)) {
    io.stderr.write(USAGE);
    return 1;
  }
  const { files } = shell.host;
  const table = files.real(`/var/spool/cron/crontabs/${user}`);
  const install = (text: string): boolean => {
    try {
      parseCrontab(text, false);
    } catch (error) {
      if (!(error instanceof CrontabError)) throw error;
      io.stderr.write(`"-":${error.line}: ${error.message}\nerrors in crontab file, can't install.\n`);
      return false;
    }
    mkdirSync(dirname(table), { recursive: true });
    writeFileSync(table, text.endsWith("\n") || text === "" ? text : `${text}\n`, { mode: 0o600 });
    shell.host.journal.add("cron.service", 1001, `(${user}) REPLACE (${user})`, "crontab");
    return true;
  };
  if (options.has("l") || options.has("r")) {
    if (!existsSync(table)) {
      io.stderr.write(`no crontab for ${user}\n`);
      return 1;
    }
    if (options.has("l")) io.stdout.write(readFileSync(table, "utf8"));
    else rmSync(table);
    return 0;
  }
  if (options.has("e")) {
    const draft = `/tmp/crontab.${process.pid}`;
    const real = files.real(draft);
    const before = existsSync(table) ? readFileSync(table, "utf8") : EMPTY;
    if (!existsSync(table)) io.stderr.write(`no crontab for ${user} - using an empty one\n`);
    writeWithUmask(io, draft, Buffer.from(before));
    try {
      if ((await runEditor(io, shell, draft)) !== 0) {
        io.stderr.write("crontab: the editor failed\n");
        return 1;
      }
      const after = readFileSync(real, "utf8");
      if (after === before) io.stderr.write("No modification made\n");
      else if (install(after)) io.stderr.write("crontab: installing new crontab\n");
      else return 1;
      return 0;
    } finally {
      rmSync(real, { force: true });
    }
  }
  const [file] = options.words;
  if (file === undefined && io.stdinIsTerminal) {
    io.stderr.write(USAGE);
    return 1;
  }
  if (file !== undefined && file !== "-") {
    let text: string;
    try {
      // crontab may write to cron's directory, but reads with the caller's permissions
      text = asCaller.readFileSync(io.path(file), "utf8");
    } catch (error) {
      io.stderr.write(`${file}: ${fileError(error)}\n`);
      return 1;
    }
    return install(text) ? 0 : 1;
  }
  const parts: Buffer[] = [];
  for await (const part of io.stdin) parts.push(part);
  return install(Buffer.concat(parts).toString("utf8")) ? 0 : 1;
};

export const commands: Commands = { crontab };
