/** Applies redirections (`>`, `<`, `2>&1`, here-documents) to a command's file descriptors, from left to right. */
import { randomBytes } from "node:crypto";
import { type HereDoc, type ProcessSubstitutionPart, type Redirection, type Word } from "unbash";
import { fileError } from "../../base/platform/errno-text.ts";
import { dial, dialError } from "../web/dial.ts";
import type { ShellHost } from "../world.ts";
import { NULL, descriptorNamed, deviceAt } from "./devices.ts";
import type { Expander } from "./expansion.ts";
import { ShellError } from "./control-flow.ts";
import type { Shell } from "./shell.ts";
import { documentOf } from "./syntax.ts";
import { device, fullDevice, givenInput, type OpenFile, realFile, socketFile } from "./streams.ts";
import { chmodSync, constants, existsSync, openSync, statSync } from "../../base/platform/permissions/fs.ts";

const { O_RDONLY, O_WRONLY, O_RDWR, O_CREAT, O_TRUNC, O_APPEND } = constants;

const FLAGS: Readonly<Record<string, number>> = {
  "<": O_RDONLY,
  "<>": O_RDWR | O_CREAT,
  ">": O_WRONLY | O_CREAT | O_TRUNC,
  ">|": O_WRONLY | O_CREAT | O_TRUNC,
  ">>": O_WRONLY | O_CREAT | O_APPEND,
};

/** Starts a process substitution that is the source or target of a redirection. */
export type Connect = (part: ProcessSubstitutionPart) => OpenFile;

export class Redirections {
  constructor(
    private readonly shell: Shell,
    private readonly host: ShellHost,
    private readonly words: Expander,
    private readonly connect: Connect,
  ) {}

  /** Changes the shell's descriptors. @throws ShellError */
  async apply(redirections: readonly Redirection[]): Promise<void> {
    for (const one of redirections) await this.one(one);
  }

  private async one(redirection: Redirection): Promise<void> {
    const { descriptors } = this.shell;
    const reads = redirection.operator.startsWith("<");
    const given = redirection.descriptor;
    let number = given?.type === "FileDescriptor" ? given.value : reads ? 0 : 1;
    if (given?.type === "FileDescriptorVariable") {
      const isClosing = redirection.type === "Redirect" && redirection.target?.text === "-";
      number = isClosing ? Number(this.shell.variables.text(given.name)) : descriptors.free;
      if (!isClosing) this.shell.variables.set(given.name, String(number));
    }
    if (redirection.type === "HereDoc")
      descriptors.set(number, givenInput(Buffer.from(await this.document(redirection))));
    else if (redirection.target === undefined) throw new ShellError("syntax error near unexpected token `newline'", 2);
    else if (redirection.type === "HereString")
      descriptors.set(number, givenInput(Buffer.from(`${await this.words.text(redirection.target)}\n`)));
    else await this.file(redirection.operator, number, redirection.target);
  }

  private async file(operator: string, number: number, target: Word): Promise<void> {
    const { descriptors } = this.shell;
    const [part] = target.parts ?? [];
    if (part?.type === "ProcessSubstitution" && target.parts!.length === 1) {
      descriptors.set(number, this.connect(part));
      return;
    }
    const fields = await this.words.fields(target);
    if (fields.length !== 1) throw new ShellError(`${target.text}: ambiguous redirect`);
    const name = fields[0]!;
    if (operator === "<&" || operator === ">&") {
      const moved = /^(\d+)(-?)$/.exec(name);
      if (name === "-") descriptors.delete(number);
      else if (moved !== null) {
        const source = descriptors.get(Number(moved[1]));
        if (source === undefined) throw new ShellError(`${name}: Bad file descriptor`);
        descriptors.set(number, source);
        if (moved[2] === "-" && Number(moved[1]) !== number) descriptors.delete(Number(moved[1]));
      } else if (operator === ">&" && number === 1) this.both(name, ">");
      else throw new ShellError(`${name}: ambiguous redirect`);
      return;
    }
    if (operator === "&>" || operator === "&>>") this.both(name, operator.slice(1));
    else if (/^\/dev\/tcp\/[^/]+\/[^/]+$/.test(name)) descriptors.set(number, await this.connection(name));
    else descriptors.set(number, this.open(name, operator));
  }

  /** `/dev/tcp/HOST/PORT` is implemented by bash itself. */
  private async connection(name: string): Promise<OpenFile> {
    const [host = "", port] = name.split("/").slice(3);
    try {
      return socketFile(await dial(this.host.addressBook, { host, port: Number(port) }, this.shell.process.signal));
    } catch (error) {
      const isUnknown = (error as NodeJS.ErrnoException).code === "ENOTFOUND";
      this.shell.complain(`${isUnknown ? host : "connect"}: ${dialError(error)}`);
      throw new ShellError(`${name}: ${isUnknown ? "Invalid argument" : dialError(error)}`);
    }
  }

  private both(name: string, operator: string): void {
    const file = this.open(name, operator);
    this.shell.descriptors.set(1, file);
    this.shell.descriptors.set(2, file);
  }

  private open(name: string, operator: string): OpenFile {
    const { descriptors, cwd, options, umask } = this.shell;
    const own = descriptorNamed(name.replace(`/proc/${this.shell.pid}/`, "/proc/self/"));
    if (own !== undefined) {
      const file = descriptors.get(own);
      if (file === undefined) throw new ShellError(`${name}: No such file or directory`);
      return file;
    }
    if (name === NULL) return device();
    if (name === "/dev/full") return fullDevice();
    if (name === "/dev/tty") return descriptors.get(operator === "<" ? 0 : 2) ?? device();
    if (name === "/dev/zero") return device((bytes) => Buffer.alloc(bytes));
    if (name === "/dev/urandom" || name === "/dev/random") return device(randomBytes);
    if (name === "") throw new ShellError(": No such file or directory");
    const flags = FLAGS[operator]!;
    try {
      const path = this.host.files.real(name, cwd);
      const linked = deviceAt(this.host.files, path);
      if (linked !== undefined) return this.open(linked, operator);
      const before =
        operator === ">" && options.has("noclobber") ? statSync(path, { throwIfNoEntry: false }) : undefined;
      if (before?.isFile() === true) throw new ShellError(`${name}: cannot overwrite existing file`);
      const mode = 0o666 & ~umask;
      // the lab's own process also has a umask, which removes write permission for others
      const isWider = (mode & 0o022) !== 0 && flags !== O_RDONLY && !existsSync(path);
      const file = openSync(path, flags, mode);
      if (isWider) chmodSync(path, mode);
      return realFile(file, (flags & O_WRONLY) === 0, flags !== O_RDONLY);
    } catch (error) {
      if (error instanceof ShellError) throw error;
      throw new ShellError(`${name}: ${fileError(error)}`);
    }
  }

  private async document({ operator, delimiter, body }: HereDoc): Promise<string> {
    const text = operator === "<<-" ? body.text.replace(/^\t+/gm, "") : body.text;
    if (delimiter?.quoted === true) return text;
    return this.words.document(text === body.text ? body : documentOf(text.replace(/\n$/, "")));
  }
}
