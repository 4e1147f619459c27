/** Runs vi or nano, directly or as the user's chosen editor for `crontab -e` and `systemctl edit`. */
import type { ProgramIo } from "../../../programs/program.ts";
import { quote } from "../../shell/quote.ts";
import { editFile } from "../../editors/edit-file.ts";
import type { ShellCommand, ShellControl } from "../command.ts";

/** @param file a host path @returns the editor's exit code */
export function runEditor(io: ProgramIo, shell: ShellControl, file: string): Promise<number> {
  // $EDITOR may have arguments: "vim -n"
  const editor = io.env.SYSTEMD_EDITOR ?? io.env.VISUAL ?? io.env.EDITOR ?? "vi";
  return shell.runLine(`${editor} ${quote(file)}`, io, {});
}

export const editorCommand =
  (program: "vi" | "nano"): ShellCommand =>
  async (io, shell) => {
    const { terminal } = shell;
    if (terminal.lend === undefined || !io.stdout.isTerminal) {
      io.stderr.write(`${program}: standard output is not a terminal\n`);
      shell.remark(
        "editors need an interactive terminal; in a script, edit a file with sed -i 's/old/new/' FILE or write one with cat > FILE",
      );
      return 1;
    }
    return terminal.lend((whole) => editFile(program, io, whole));
  };
