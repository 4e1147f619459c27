/** Collects the notes of an export. A note that applies to many objects is written once, and names a few of them. */
import { formatCount } from "../../base/text/numbers.ts";

const NAMED_MAX = 5;

/** Writes a note about its subjects. @param list the first few of them, as text */
export type Topic = (list: string, subjects: readonly string[]) => string;

export class Notes {
  private readonly sentences: string[] = [];
  private readonly topics = new Map<Topic, Set<string>>();

  add(sentence: string): void {
    this.sentences.push(sentence);
  }

  about(topic: Topic, subject: string): void {
    this.topics.set(topic, (this.topics.get(topic) ?? new Set<string>()).add(subject));
  }

  all(): string[] {
    const written = [...this.topics].map(([topic, [...subjects]]) => topic(someOf(subjects), subjects));
    return [...this.sentences, ...written];
  }
}

/** "a, b, c, d, e and 7 more" */
export function someOf(names: readonly string[]): string {
  const more = names.length - NAMED_MAX;
  return names.slice(0, NAMED_MAX).join(", ") + (more > 0 ? ` and ${formatCount(more)} more` : "");
}
