/** Parses rsync's command line. */
import { Arguments } from "../../../tools/text/getopt.ts";
import { changedMode } from "../../shared/modes.ts";
import { bytesOf } from "../../shared/sizes.ts";

/** An error that aborts the whole run. */
export class RsyncError extends Error {
  constructor(
    readonly code: 1 | 3 | 11 | 255,
    message: string,
  ) {
    super(message);
  }
}

export const EFFECTIVE_OPTIONS =
  "archive,a recursive,r dirs,d links,l perms,p times,t group,g owner,o copy-links,L relative,R prune-empty-dirs,m mkpath chmod: " +
  "no-recursive,no-r no-links,no-l no-perms,no-p no-times,no-t no-group,no-g no-owner,no-o omit-dir-times,O " +
  "verbose,v quiet,q itemize-changes,i progress,P human-readable,h dry-run,n version,V " +
  "exclude: include: filter,f: exclude-from: include-from: files-from: max-size: min-size: " +
  "checksum,c size-only ignore-times,I update,u ignore-existing existing link-dest: inplace force remove-source-files backup,b backup-dir: suffix: " +
  "delete,del,delete-before,delete-during,delete-delay,delete-after delete-excluded rsh,e: rsync-path:";
/** Ignored options: they concern the transport, or features that lab hosts lack. */
const PASSED_OVER =
  "bwlimit: timeout: compress,z no-compress,no-z compress-level: partial partial-dir: append-verify whole-file,W sparse,S stats info: " +
  "devices,D specials hard-links,H acls,A xattrs,X numeric-ids one-file-system,x ignore-errors delay-updates fsync";

export class Options extends Arguments {
  /** @throws RsyncError */
  constructor(argv: readonly string[]) {
    super(argv, `${EFFECTIVE_OPTIONS} ${PASSED_OVER}`);
    if (this.incomplete !== undefined) throw new RsyncError(1, `rsync: ${this.incomplete}: missing argument`);
    if (this.unknown !== undefined) throw new RsyncError(1, `rsync: ${this.unknown}: unknown option`);
    this.mode(0, false);
    this.takesSize(0);
  }

  /** Tests an option that `-a` implies. With a file list, `-a` does not imply `-r`. */
  keeps(what: "recursive" | "links" | "perms" | "times" | "group" | "owner"): boolean {
    const last =
      what === "recursive" && this.has("files-from")
        ? this.last(what, `no-${what}`)
        : this.last("archive", what, `no-${what}`);
    return last !== undefined && last !== `no-${what}`;
  }

  get deletes(): boolean {
    return this.has("delete") || this.has("delete-excluded");
  }

  /** The suffix for backups of replaced files, or undefined if no backups are made. */
  get backupSuffix(): string | undefined {
    return this.has("backup") || this.has("backup-dir")
      ? (this.value("suffix") ?? (this.has("backup-dir") ? "" : "~"))
      : undefined;
  }

  /** Applies `--chmod` to a source's mode. A D or F prefix limits a clause to directories or files. */
  mode(mode: number, isDirectory: boolean): number {
    return this.values("chmod")
      .flatMap((text) => text.split(","))
      .reduce((before, part) => {
        const changed = changedMode(part.replace(/^[DF]/, ""), before, isDirectory, 0);
        if (changed === undefined) throw new RsyncError(1, `rsync: Invalid argument passed to --chmod (${part})`);
        return part.startsWith(isDirectory ? "F" : "D") ? before : changed;
      }, mode & 0o7777);
  }

  takesSize(bytes: number): boolean {
    const bound = (name: string, otherwise: number): number => {
      const text = this.value(name);
      const found = text === undefined ? otherwise : bytesOf(text);
      if (found === undefined) throw new RsyncError(1, `rsync: --${name}=${text!} is invalid`);
      return found;
    };
    const [least, most] = [bound("min-size", 0), bound("max-size", Number.POSITIVE_INFINITY)];
    return bytes >= least && bytes <= most;
  }
}
