/** systemctl edit and revert: create drop-ins in an editor, and remove them. */
import { dirname } from "node:path";
import type { ProgramIo } from "../../../programs/program.ts";
import { type ShellHost, UnitError } from "../../world.ts";
import type { ShellControl } from "../command.ts";
import { runEditor } from "../shared/run-editor.ts";
import {
  existsSync,
  mkdirSync,
  readFileSync,
  rmdirSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "../../../base/platform/permissions/fs.ts";

const MARK = "### Edits below this comment will be discarded";

/** @throws UnitError */
export async function editUnit(
  io: ProgramIo,
  shell: ShellControl,
  name: string,
  full: boolean,
  dropIn: string,
): Promise<void> {
  const { host } = shell;
  const unit = host.services.status(name);
  const file = full
    ? `/etc/systemd/system/${unit.name}`
    : `/etc/systemd/system/${unit.name}.d/${dropIn.replace(/\.conf$/, "")}.conf`;
  const real = host.files.real(file);
  const before = existsSync(real) ? readFileSync(real, "utf8") : full ? host.services.text(name) : "";
  const others = host.services.files(name).filter((one) => one.file !== file);
  const shown = others
    .map(
      (one) =>
        `# ${one.file}\n${one.text
          .trimEnd()
          .split("\n")
          .map((line) => `# ${line}`)
          .join("\n")}`,
    )
    .join("\n\n");
  const text = full
    ? before
    : `### Editing ${file}\n### Anything between here and the comment below will become the contents of the drop-in file\n\n${before}\n\n${MARK}\n\n${shown}\n`;
  const draft = `/tmp/.#${unit.name}.${process.pid}`;
  mkdirSync(host.files.real("/tmp"), { recursive: true });
  writeFileSync(host.files.real(draft), text);
  try {
    const code = await runEditor(io, shell, draft);
    if (code !== 0) throw new UnitError(1, "Editing canceled: the editor failed.");
    const after = readFileSync(host.files.real(draft), "utf8");
    const kept = full
      ? after
      : (
          after
            .split(MARK)[0]!
            .split("\n")
            .filter((line) => !line.startsWith("### "))
            .join("\n")
            .trim() + "\n"
        ).replace(/^\n$/, "");
    if (kept === "") throw new UnitError(1, `Editing "${file}" canceled: temporary file is empty.`);
    if (kept !== before) {
      mkdirSync(dirname(real), { recursive: true });
      writeFileSync(real, kept);
    }
    // as systemctl does after an edit
    host.services.reload();
    io.stderr.write(`Successfully installed edited file '${file}'.\n`);
  } finally {
    rmSync(host.files.real(draft), { force: true });
  }
}

export function revertUnit(io: ProgramIo, host: ShellHost, name: string): void {
  const unit = host.services.status(name);
  const directory = `/etc/systemd/system/${unit.name}.d`;
  const real = host.files.real(directory);
  if (!existsSync(real)) return;
  for (const entry of readdirSync(real).filter((one) => one.endsWith(".conf"))) {
    rmSync(`${real}/${entry}`);
    io.stderr.write(`Removed "${directory}/${entry}".\n`);
  }
  if (readdirSync(real).length === 0) rmdirSync(real);
  host.services.reload();
}
