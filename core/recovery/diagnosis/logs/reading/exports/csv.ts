/** The CSV of CloudWatch, Grafana and Kibana, also after a spreadsheet has saved it. Its header row names the fields. */
import { type Entry, entryOf, LINE_FIELDS, SOURCE_FIELDS, TIME_FIELDS } from "../entry.ts";
import { LINE_LENGTH_MAX } from "../lines.ts";
import { type ExportFormat, type ExportReader, LEADING_LINES_MAX } from "./format.ts";

const COLUMNS_MAX = 1024;
const HEADER_LENGTH_MAX = 32 * 1024;
/** By their names in lower case. */
const KNOWN_FIELDS = new Map(
  [...LINE_FIELDS, ...TIME_FIELDS, ...SOURCE_FIELDS].map((name) => [name.toLowerCase(), name]),
);

interface Header {
  readonly delimiter: string;
  readonly names: readonly string[];
}

export const csvExport: ExportFormat = {
  name: "CSV",
  recognizes: (head) => head.split(/\r\n?|\n/, LEADING_LINES_MAX + 1).some((line) => headerOf(line) !== undefined),
  reader: (onEntry) => new CsvReader(onEntry),
};

function headerOf(line: string): Header | undefined {
  const delimiter = /[,;\t]/.exec(line)?.[0];
  if (delimiter === undefined || line.length > HEADER_LENGTH_MAX || line.includes("{")) return undefined;
  const names = line.split(delimiter, COLUMNS_MAX).map((cell) => {
    const name = cell.trim().replaceAll('"', "");
    return KNOWN_FIELDS.get(name.toLowerCase()) ?? name;
  });
  const has = (fields: readonly string[]): boolean => names.some((name) => fields.includes(name));
  return has([...LINE_FIELDS, "msg"]) && has([...TIME_FIELDS, ...SOURCE_FIELDS]) ? { delimiter, names } : undefined;
}

class CsvReader implements ExportReader {
  shortened = 0;
  private header: Header | undefined;
  /** what ends a cell that is not quoted */
  private cellEnd = /[\r\n]/g;
  /** "closing" is after a quote in a quoted cell, which either is doubled or ends the quotation. */
  private state: "start" | "plain" | "quoted" | "closing" = "start";
  private cell = "";
  private row: string[] = [];
  private rowLength = 0;

  constructor(private readonly onEntry: (entry: Entry | string) => void) {}

  write(text: string): void {
    for (let at = 0; at < text.length;)
      if (this.state === "quoted") at = this.readQuoted(text, at);
      else if (this.state !== "plain" && text[at] === '"' && this.header !== undefined) {
        if (this.state === "closing") this.append('"');
        this.state = "quoted";
        at++;
      } else at = this.readPlain(text, at);
  }

  end(): boolean {
    const isComplete = this.state !== "quoted";
    this.endRow();
    return isComplete;
  }

  private readQuoted(text: string, at: number): number {
    const end = text.indexOf('"', at);
    this.append(text.slice(at, end < 0 ? undefined : end));
    if (end < 0) return text.length;
    this.state = "closing";
    return end + 1;
  }

  private readPlain(text: string, at: number): number {
    this.state = "plain";
    this.cellEnd.lastIndex = at;
    const end = this.cellEnd.exec(text)?.index;
    this.append(text.slice(at, end));
    if (end === undefined) return text.length;
    if (text[end] !== this.header?.delimiter) this.endRow();
    else if (this.row.length < this.header!.names.length - 1) this.endCell();
    // A delimiter in the last column belongs to a line that was not quoted.
    else this.append(text[end]!);
    return end + 1;
  }

  private append(part: string): void {
    const isFull = this.cell.length > LINE_LENGTH_MAX || this.rowLength > 16 * LINE_LENGTH_MAX;
    if (!isFull) this.cell += part;
  }

  private endCell(): void {
    if (this.cell.length > LINE_LENGTH_MAX) this.shortened++;
    this.row.push(this.cell.slice(0, LINE_LENGTH_MAX));
    this.rowLength += this.cell.length;
    [this.cell, this.state] = ["", "start"];
  }

  private endRow(): void {
    this.endCell();
    const { row, header } = this;
    [this.row, this.rowLength] = [[], 0];
    const line = row.length === 1 ? row[0]! : undefined;
    if (header === undefined) {
      this.header = headerOf(line!);
      if (this.header === undefined) this.onEntry(line!);
      else this.cellEnd = new RegExp(`[\r\n${this.header.delimiter}]`, "g");
    } else if (line !== undefined) this.onEntry(line);
    else {
      // Kibana writes "-" for a field that an entry does not have.
      const cells = row.map((cell, index) => [header.names[index]!, cell] as const);
      const entry = entryOf(Object.fromEntries(cells.filter(([, cell]) => cell !== "" && cell !== "-")));
      this.onEntry(entry ?? "");
    }
  }
}
