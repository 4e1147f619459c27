/** Collects the notes of an export. A note that applies to many objects is written once, and names a few of them. */
import { formatCount } from "../../../base/text/numbers.ts";

const NAMED_MAX = 5;
const CHECKLIST_MAX = 100;

/** Writes a note about its subjects. @param list the first few of them, as text */
export type Topic = (list: string, subjects: readonly string[]) => string;

export class Notes {
  /** @param topics the subjects of each, by their text with the namespace */
  constructor(
    private readonly namespace = "",
    private readonly sentences = new Set<string>(),
    private readonly topics = new Map<Topic, Map<string, string>>(),
  ) {}

  /** The same notes, for subjects in that namespace. */
  within(namespace: string): Notes {
    return new Notes(namespace, this.sentences, this.topics);
  }

  add(sentence: string): void {
    this.sentences.add(sentence);
  }

  about(topic: Topic, subject: string): void {
    const subjects = this.topics.get(topic) ?? new Map<string, string>();
    this.topics.set(topic, subjects.set(inNamespace(subject, this.namespace), subject));
  }

  all(withNamespaces: boolean): string[] {
    const written = [...this.topics].map(([topic, known]) => {
      const subjects = [...(withNamespaces ? known.keys() : known.values())];
      return topic(someOf(subjects), subjects);
    });
    return [...this.sentences, ...written];
  }
}

export function inNamespace(subject: string, namespace: string): string {
  return namespace === "" ? subject : `${subject} in ${namespace}`;
}

/** Whether a name alone is ambiguous among these objects. */
export function spansNamespaces(objects: readonly { readonly namespace: string }[]): boolean {
  return new Set(objects.flatMap(({ namespace }) => namespace || [])).size > 1;
}

/** "a, b, c, d, e and 7 more" */
export function someOf(names: readonly string[], max = NAMED_MAX): string {
  const more = names.length - max;
  return names.slice(0, max).join(", ") + (more > 0 ? ` and ${formatCount(more)} more` : "");
}

/** A longer list, for subjects that the user must check one by one and cannot find in the YAML. */
export function checklist(names: readonly string[]): string {
  return someOf(names, CHECKLIST_MAX);
}
