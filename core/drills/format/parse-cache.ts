/** Every list reads all drills or lessons, and parsing them again would hold up the lab each time. */
import type { DrillFiles } from "./read-drill.ts";

export class ParseCache<T> {
  private readonly known = new Map<string, { readonly source: string; readonly parsed: T }>();

  constructor(private readonly parse: (files: DrillFiles) => T) {}

  /** Parses the files, unless their texts are unchanged since the last call. Errors are not cached. */
  get(files: DrillFiles): T {
    const source = JSON.stringify([...files.texts]);
    const known = this.known.get(files.name);
    if (known?.source === source) return known.parsed;
    const parsed = this.parse(files);
    this.known.set(files.name, { source, parsed });
    return parsed;
  }
}
