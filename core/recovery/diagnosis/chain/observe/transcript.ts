/** The output of observe.sh, which is also the file of `diagnose --collect`. docs/development/formats.md has its format. */
import { BackupError } from "../../../etcd-files/index.ts";
import { redactedLine } from "../../logs/redaction.ts";

const HEADING = "Quorum Lab host observations, format ";
const VERSION = "1";
const LOGS = ["journal", "log", "kernel"];
/** sh's codes for a program that is not installed or cannot be run */
const NOT_RUN = [126, 127];

export interface Section {
  /** the words of its title, such as ["unit", "kubelet"] */
  readonly title: readonly string[];
  readonly lines: readonly string[];
  /** the exit code of its command */
  readonly status: number;
}

/** ssh can print a banner first. */
export const isTranscript = (start: string): boolean => new RegExp(`^${HEADING}\\d+\\r?$`, "m").test(start);

export class Transcript {
  private constructor(private readonly sections: readonly Section[]) {}

  /** A loop over several hosts can write one file. @throws BackupError */
  static parseAll(text: string): Transcript[] {
    const parts = text.split(new RegExp(`^(?=${HEADING})`, "m"));
    return parts.filter((part) => part.startsWith(HEADING)).map((part) => Transcript.parse(part));
  }

  /** @throws BackupError if it is cut off, or from a later release */
  static parse(text: string): Transcript {
    const version = new RegExp(`^${HEADING}(\\d+)`, "m").exec(text)?.[1];
    if (version !== undefined && version !== VERSION)
      throw new BackupError(
        "unsupported",
        `these observations have format ${version}. Upgrade Quorum Lab to read them.`,
      );
    const parts: { title: string[]; lines: string[] }[] = [];
    for (const line of text.split(/\r*\n/)) {
      if (line.startsWith("@ ")) parts.push({ title: line.slice(2).split(" "), lines: [] });
      else if (line.startsWith("|")) parts.at(-1)?.lines.push(line.slice(1));
    }
    const transcript = new Transcript(
      parts.map(({ title, lines }) => ({
        title,
        status: Number(lines.at(-1)),
        lines: lines.slice(0, lines.at(-2) === "" ? -2 : -1),
      })),
    );
    if (["time", "end"].some((title) => !/^\d{1,12}$/.test(transcript.text(title))))
      throw new BackupError("invalid", "these observations of a host are cut off. Collect them again.");
    return transcript;
  }

  /** @param title its first words @returns those whose command exists on the host */
  all(...title: string[]): Section[] {
    return this.sections.filter(
      (section) => title.every((word, at) => section.title[at] === word) && !NOT_RUN.includes(section.status),
    );
  }

  first(...title: string[]): Section | undefined {
    return this.all(...title)[0];
  }

  /** @returns none unless the command succeeded */
  lines(...title: string[]): readonly string[] {
    const section = this.first(...title);
    return section?.status === 0 ? section.lines : [];
  }

  text(...title: string[]): string {
    return this.lines(...title).join("\n");
  }

  /** The script's filter is short, and knows fewer forms of secrets. */
  withRedactedLogs(): Transcript {
    const redacted = (one: Section): Section => ({ ...one, lines: one.lines.map(redactedLine) });
    return new Transcript(this.sections.map((one) => (LOGS.includes(one.title[0]!) ? redacted(one) : one)));
  }

  /** Adds a section before the last, which marks the end. */
  with(title: string, line: string): Transcript {
    return new Transcript(this.sections.toSpliced(-1, 0, { title: [title], lines: [line], status: 0 }));
  }

  toString(): string {
    const linesOf = ({ title, lines, status }: Section): string[] => [
      `@ ${title.join(" ")}`,
      ...[...lines, "", status].map((line) => `|${line}`),
    ];
    return `${[HEADING + VERSION, ...this.sections.flatMap(linesOf)].join("\n")}\n`;
  }
}
