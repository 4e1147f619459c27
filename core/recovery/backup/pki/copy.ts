/** The copy of /etc/kubernetes, or of its pki, that the user gives the check. */
import { posix } from "node:path";
import { goError } from "../../../base/platform/errno-text.ts";
import { InputError } from "../../../base/platform/input-text.ts";
import { decodeInput } from "../../../base/platform/node/decode-input.ts";
import type { GivenFiles } from "../../../contract/backups/given-files.ts";
import { BackupError, isSystemError, listNames, type Task } from "../../etcd-files/index.ts";
import { type ReadFiles, readFiles, readGivenFiles } from "./read-files.ts";

/** Only the directory of kubeadm's certificates has these names, unlike ca.crt. */
const OWN_NAME = /(^|\/)(sa\.(key|pub)|front-proxy-ca\.(crt|key)|apiserver\.crt)$/;
const CA_NAME = /(^|(?<!(^|\/)etcd)\/)ca\.(crt|key)$/;

export interface UnreadableCopy {
  readonly path: string;
  /** a sentence */
  readonly problem: string;
}

export interface SavedFile {
  /** relative to the directory of the certificates */
  readonly name: string;
  /** undefined if the file is missing or has a `problem` */
  readonly text?: string;
  /** continues a sentence about the file */
  readonly problem?: string;
  readonly hasByteOrderMark?: boolean;
}

export class PkiCopy {
  /** Private in JavaScript too, so that neither JSON nor a debug print can show a key. */
  readonly #files: ReadFiles["files"];
  /** of the archives around `directory` */
  readonly damage: readonly string[];

  /** @param directory of the certificates, inside the copy */
  private constructor(
    readonly path: string,
    readonly directory: string,
    { files, damage }: ReadFiles,
  ) {
    this.#files = files;
    this.damage = [...damage].flatMap(([name, problem]) =>
      name === "" || `${directory}/`.startsWith(`${name}/`) ? problem : [],
    );
  }

  /** A copy that cannot be read is a finding, because the snapshot still needs its verdict. @throws the signal's reason */
  static read(path: string, task: Task): Promise<PkiCopy | UnreadableCopy> {
    return PkiCopy.of(path, readFiles(path, task));
  }

  /** Like `read`, for the files that the user chose in the UI. */
  static readGiven(given: GivenFiles, task: Task): Promise<PkiCopy | UnreadableCopy> {
    return PkiCopy.of(given.directory || given.files.map(({ name }) => name).join(", "), readGivenFiles(given, task));
  }

  private static async of(path: string, reading: Promise<ReadFiles>): Promise<PkiCopy | UnreadableCopy> {
    const subject = path === "-" ? "Standard input" : path;
    try {
      const read = await reading;
      const readable = [...read.files].flatMap(([name, content]) => (typeof content === "string" ? [] : name));
      const directories = certificateDirectories(readable);
      if (directories.length === 1) return new PkiCopy(path, directories[0]!, read);
      const problem =
        directories.length > 1 ? `has several copies: ${listNames(directories)}. Name one of them` : whyNone(read);
      return { path, problem: `${subject} ${problem.replace(/\.$/, "")}.` };
    } catch (error) {
      if (!(error instanceof BackupError) && !isSystemError(error)) throw error;
      const reason = error instanceof BackupError ? error.message : goError(error);
      return { path, problem: `${subject} cannot be read: ${reason.replace(/\.$/, "")}.` };
    }
  }

  /** @param name relative to the directory of the certificates */
  file(name: string): SavedFile {
    const content = this.#files.get(posix.join(this.directory, name));
    if (content === undefined) return { name };
    if (typeof content === "string") return { name, problem: content };
    try {
      return { name, text: decodeInput(content, name), hasByteOrderMark: content[0]! >= 0xef };
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return { name, problem: "is not a text file" };
    }
  }

  /** The files of the whole copy that contain this text. */
  filesWith(text: string): SavedFile[] {
    return [...this.#files]
      .filter(([, content]) => typeof content !== "string" && content.includes(text))
      .map(([name]) => this.file(posix.relative(`/${this.directory}`, `/${name}`)));
  }
}

/** People leave old copies such as pki.bak in /etc/kubernetes. @returns several only if none of them is preferred */
function certificateDirectories(names: readonly string[]): string[] {
  const marked = [OWN_NAME, CA_NAME].map((pattern) => names.filter((name) => pattern.test(name)));
  const all = [...new Set(marked.find((found) => found.length > 0)?.map((name) => name.replace(/\/?[^/]*$/, "")))];
  const rank = (directory: string): number => {
    if (directory === "pki") return 0;
    if (directory === "") return 1;
    return directory.split("/").length + (posix.basename(directory) === "pki" ? 0 : 1000);
  };
  const best = Math.min(...all.map(rank));
  return all.filter((directory) => rank(directory) === best);
}

function whyNone({ files, damage }: ReadFiles): string {
  const whole = files.get("");
  if (damage.has("")) return `is damaged: ${damage.get("")!}`;
  if (whole !== undefined) return typeof whole === "string" ? whole : "is neither a directory nor a tar or zip archive";
  const unread = [...files].find(
    ([, content]) => typeof content === "string" && /^cannot|encrypted|link|password/.test(content),
  );
  return `has none of kubeadm's files, such as ca.crt or sa.key${unread ? `. ${unread.join(" ")}` : ""}`;
}
