/** Typed answers from the observations of one host. It judges nothing. */
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { OFFLINE } from "../observe/script.ts";
import type { Transcript } from "../observe/transcript.ts";

export interface TextFile {
  readonly file: string;
  readonly text: string;
}

export interface Unit {
  readonly name: string;
  readonly isActive: boolean;
  /** the properties of `systemctl show` */
  readonly properties: Readonly<Record<string, string>>;
  /** its file, and its drop-ins */
  readonly files: readonly TextFile[];
}

interface PathFacts {
  readonly isMissing: boolean;
  readonly bytes: number;
  readonly mode: number;
  readonly changedAt: number;
}

export class HostFacts {
  readonly name: string;
  /** by the host's clock */
  readonly now: number;
  readonly isOffline: boolean;
  readonly paths: ReadonlyMap<string, PathFacts>;
  /** the interface of each IP address */
  readonly addresses: ReadonlyMap<string, string>;

  constructor(readonly seen: Transcript) {
    this.name = seen.text("hostname");
    this.now = Number(seen.text("time")) * 1000;
    this.isOffline = seen.text("mode") === OFFLINE;
    this.paths = new Map(
      this.rows("paths").map(([path = "", kind, bytes, seconds, mode = ""]) => [
        path,
        {
          isMissing: kind === "missing",
          bytes: Number(bytes),
          mode: Number.parseInt(mode, 8),
          changedAt: Number(seconds) * 1000,
        },
      ]),
    );
    this.addresses = new Map(
      this.columns("addresses").map(([, device = "", , address = ""]) => [address.split("/")[0]!, device]),
    );
  }

  /** The lines of a section, split at "|". Its command may have failed for some of them. */
  rows(title: string): string[][] {
    return (this.seen.first(title)?.lines ?? []).filter((line) => line.includes("|")).map((line) => line.split("|"));
  }

  /** The lines of a section, split at spaces. */
  columns(title: string): string[][] {
    return (this.seen.first(title)?.lines ?? []).map((line) => line.trim().split(/\s+/));
  }

  file(file: string): TextFile | undefined {
    const section = this.seen.first("file", file);
    return section?.status === 0 ? { file, text: section.lines.join("\n") } : undefined;
  }

  /** Both are false for a path that was not observed. */
  has(path: string): boolean {
    return this.paths.get(path)?.isMissing === false;
  }

  lacks(path: string): boolean {
    return this.paths.get(path)?.isMissing === true;
  }

  unit(name: string): Unit | undefined {
    const lines = this.seen.lines("unit", name);
    if (lines.length === 0) return undefined;
    const properties = Object.fromEntries(lines.map((line) => line.split(/=(.*)/, 2) as [string, string]));
    const paths = [properties["FragmentPath"] ?? "", ...(properties["DropInPaths"] ?? "").split(" ")];
    const isActive = ["active", "reloading"].includes(properties["ActiveState"] ?? "");
    return { name, isActive, properties, files: paths.flatMap((path) => this.file(path) ?? []) };
  }

  isOwnAddress(host: string): boolean {
    return ["localhost", this.name].includes(host) || this.addresses.has(host.replace(/^\[|\]$/g, ""));
  }

  /** @returns an empty object if the time is not known */
  age(time: number | undefined): Pick<Evidence, "ageSeconds"> {
    return time === undefined || Number.isNaN(time)
      ? {}
      : { ageSeconds: Math.max(0, Math.round((this.now - time) / 1000)) };
  }

  /** Evidence about a whole file, with the time of its last change. */
  about(file: string, text: string): Evidence {
    return { file, text, ...this.age(this.paths.get(file)?.changedAt) };
  }

  /** @param line from 1 */
  lineAt({ file, text }: TextFile, line: number): Evidence {
    return { ...this.about(file, (text.split("\n")[line - 1] ?? "").trim().slice(0, 300)), line };
  }

  /** Every line that matches, and is not a comment. */
  linesWith(files: readonly TextFile[], pattern: RegExp): Evidence[] {
    return files.flatMap((one) =>
      one.text
        .split("\n")
        .flatMap((line, at) => (!/^\s*[#!]/.test(line) && pattern.test(line) ? this.lineAt(one, at + 1) : [])),
    );
  }
}

/** A pattern for the whole word, flag, path or address. */
export const wholeWord = (word: string): RegExp =>
  new RegExp(`(?<![\\w.]|\\w-)${word.replace(/[^\w-]/g, "\\$&")}(?![\\w-]|[./]\\w)`);

export const placeOf = ({ file, line }: Evidence): string => (line === undefined ? file : `${file}:${line}`);
