/** The types as Kubernetes before 1.34 prints them: with `creationTimestamp: null` in templates. */
import type { Message, TypeTable } from "./define.ts";

/** @param objectMeta the name of ObjectMeta in that table */
export function withNullTimestamps(table: TypeTable, objectMeta: string): TypeTable {
  let metadata: Message | undefined;
  return (name) => {
    const message = table(name);
    if (name !== objectMeta) return message;
    return (metadata ??= {
      ...message,
      fields: message.fields.map((field) => (field.name === "creationTimestamp" ? { ...field, always: true } : field)),
    });
  };
}
