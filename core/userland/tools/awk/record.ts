/** $0, its fields and NF. Fields are split on first access, and joined again when $0 is read. */
import type { Splitter } from "./splitter.ts";
import { inputValue, numberOf, numberOfText, type Value } from "./values.ts";
import type { Variables } from "./variables.ts";

export class CurrentRecord {
  private whole = "";
  /** OFS at the time a field changed, which is used to rebuild the record */
  private joint: string | undefined;
  private fields: string[] = [];
  private cut = true;
  /** fields that the program assigned, which keep their type */
  private assigned: Map<number, Value> | undefined;
  /** FS at the time the record was read */
  private separator: Value;

  constructor(
    private readonly variables: Variables,
    private readonly splitterFor: (separator: Value) => Splitter,
  ) {}

  get text(): string {
    if (this.joint !== undefined) {
      this.whole = this.fields.join(this.joint);
      this.joint = undefined;
    }
    return this.whole;
  }

  set text(text: string) {
    this.whole = text;
    this.joint = undefined;
    this.cut = false;
    this.assigned = undefined;
    this.separator = this.variables.FS.value;
  }

  get count(): number {
    if (!this.cut) this.divide();
    return this.fields.length;
  }

  set count(count: number) {
    if (!this.cut) this.divide();
    for (let index = this.fields.length + 1; index <= count; index++) {
      this.fields.push("");
      this.assigned?.delete(index);
    }
    this.fields.length = count;
    this.change();
  }

  field(index: number): string {
    if (index === 0) return this.text;
    if (!this.cut) this.divide();
    return this.fields[index - 1] ?? "";
  }

  value(index: number): Value {
    if (index === 0) return inputValue(this.text);
    // an empty string, not an uninitialized value: `$9 == 0` is false on a short line
    if (index > this.count) return "";
    return this.assigned?.has(index) === true ? this.assigned.get(index) : inputValue(this.field(index));
  }

  number(index: number): number {
    return this.assigned === undefined ? numberOfText(this.field(index)) : numberOf(this.value(index));
  }

  setField(index: number, value: Value): void {
    const text = this.variables.textOf(value);
    if (index === 0) {
      this.text = text;
      return;
    }
    if (this.count < index) this.count = index;
    this.fields[index - 1] = text;
    (this.assigned ??= new Map()).set(index, value);
    this.change();
  }

  private change(): void {
    this.joint = this.variables.textOf(this.variables.OFS.value);
  }

  private divide(): void {
    this.fields = this.splitterFor(this.separator)(this.whole);
    this.cut = true;
  }
}
