/** Collects what could not be read, and summarizes it in a few sentences that never quote a value. */
import { formatCount, plural } from "../../../base/text/numbers.ts";

const NAMES_SHOWN = 3;
const FIELDS_SHOWN = 10;
const SENTENCES_MAX = 10;

interface Group {
  count: number;
  readonly names: string[];
  readonly sentence: (subject: string, several: boolean) => string;
}

export class ReadProblems {
  /** the number of objects that could not be read at all */
  unreadable = 0;
  private readonly groups = new Map<string, Group>();
  private readonly unknown: string[] = [];
  private others = 0;

  /** @param problem continues the sentence "<object> is ..." */
  addUnreadable(resource: string, name: string, problem: string): void {
    this.unreadable++;
    this.add(resource, name, problem);
  }

  /** An earlier value that no input has. Each is named, because each may need another backup. */
  addUnknown(resource: string, name: string, problem: string): void {
    this.unreadable++;
    this.unknown.push(`${resource} "${name}" is ${problem}`);
  }

  /** @param state continues the sentence "<object> is ..." */
  add(resource: string, name: string, state: string): void {
    this.count(
      `${resource} ${state}`,
      name,
      (names, several) => `${resource} ${names} ${several ? "are" : "is"} ${state}`,
    );
  }

  addUndecoded(resource: string, name: string, fields: readonly string[]): void {
    // Without their indexes, the fields of all containers and of most objects are the same.
    const distinct = [...new Set(fields.map((field) => field.replace(/\[\d+\]/g, "[]")))];
    const list = firstOf(distinct.slice(0, FIELDS_SHOWN), distinct.length);
    this.count(
      `${resource} ${list}`,
      name,
      (names, several) => `${resource} ${names} ${several ? "have" : "has"} fields that cannot be decoded: ${list}`,
    );
  }

  sentences(): string[] {
    const sentences = [...this.groups.values()].map(({ count, names, sentence }) =>
      sentence(firstOf(names, count), count > 1),
    );
    const more = this.others === 0 ? [] : [`${plural(this.others, "more object")} cannot be read in full`];
    return [...sentences, ...more, ...this.unknown];
  }

  private count(key: string, name: string, sentence: Group["sentence"]): void {
    if (!this.groups.has(key) && this.groups.size < SENTENCES_MAX)
      this.groups.set(key, { count: 0, names: [], sentence });
    const group = this.groups.get(key);
    if (group === undefined) this.others++;
    else if (group.count++ < NAMES_SHOWN) group.names.push(`"${name}"`);
  }
}

/** "a, b, c and 9 more" */
export function firstOf(shown: readonly string[], total: number): string {
  return shown.join(", ") + (total > shown.length ? ` and ${formatCount(total - shown.length)} more` : "");
}
