import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { TemporaryFiles } from "../../../../etcd-files/input/temporary-files.ts";
import { at, capnslog, failure, idsOf, ready, reportOf, start, zap } from "../../../testing/logs.ts";
import type { Entry } from "../entry.ts";
import { LINE_LENGTH_MAX } from "../lines.ts";
import { Chronology } from "./chronology.ts";
import { csvExport } from "./csv.ts";
import type { ExportFormat } from "./format.ts";
import { jsonExport } from "./json.ts";

const REQUEST = { request: 'put:<key:"HUSH" value:"HUSH" >', response: "", error: "etcdserver: no space" };
const LOGS: Record<string, string[]> = {
  nospace: [start(0), ready(1), zap(2, "failed to apply request", REQUEST)],
  "member-removed": [capnslog(0, "name = m1"), capnslog(1, "the member has been permanently removed from the cluster")],
  // Its frame counts only after the panic.
  "database-corrupt": [
    start(0, "m1", { "initial-advertise-peer-urls": ["https://192.0.2.1:2380"] }),
    "panic: runtime error: index out of range [3] with length 3",
    "goroutine 1 [running]:",
    "go.etcd.io/bbolt.(*Cursor).search(0xc000010000)",
  ],
  "wal-corrupt": [start(0), ready(1), start(2), failure(3, "walpb: crc mismatch")],
};

interface Row {
  readonly line: string;
  readonly ms: number;
  readonly iso: string;
}
const rowsOf = (lines: string[]): Row[] =>
  lines.map((line, second) => ({ line, ms: Date.parse(at(second)), iso: at(second) }));
const cell = (text: string): string => `"${text.replaceAll('"', '""')}"`;
const parsed = (line: string): object => (line.startsWith("{") ? (JSON.parse(line) as object) : { log: line });
const loki = (...streams: Row[][]): object => ({
  status: "success",
  data: {
    resultType: "streams",
    result: streams.map((rows) => ({
      stream: { pod: "etcd-0" },
      values: rows.map(({ ms, line }) => [`${ms}000000`, line]),
    })),
  },
});

const DOCUMENTS: Record<string, (rows: Row[]) => unknown> = {
  Loki: (rows) => loki(rows),
  "Loki with two streams": (rows) => loki(...[1, 0].map((half) => rows.filter((_, index) => index % 2 === half))),
  Grafana: (rows) => rows.map(({ line, ms }) => ({ line, timestamp: `${ms}000000`, fields: { pod: "etcd-0" } })),
  CloudWatch: (rows) => ({ events: rows.map(({ line, ms }) => ({ timestamp: ms, message: line })), nextToken: "f/1" }),
  "CloudWatch Logs Insights": (rows) => ({
    results: rows.map(({ line, iso }) => [
      { field: "@timestamp", value: iso.replace("T", " ").replace("Z", "") },
      { field: "@message", value: JSON.stringify({ log: line, kubernetes: { pod_name: "etcd-0" } }) },
    ]),
  }),
  Elasticsearch: (rows) => ({
    hits: { hits: rows.map(({ line, iso }) => ({ _source: { "@timestamp": iso, message: line }, sort: [1] })) },
  }),
  "Elasticsearch with parsed records": (rows) => ({
    hits: {
      hits: rows.map(({ line, iso }) => ({ _source: { host: { name: "cp1" }, "@timestamp": iso, ...parsed(line) } })),
    },
  }),
};

const EXPORTS: Record<string, (rows: Row[]) => string> = {
  ...Object.fromEntries(
    Object.entries(DOCUMENTS).flatMap(([name, document]) => [
      [`${name} on one line`, (rows: Row[]) => JSON.stringify(document(rows))],
      [`${name}, indented`, (rows: Row[]) => JSON.stringify(document(rows), null, 2)],
    ]),
  ),
  "Loki, wrapped in a terminal": (rows) => `$ cat loki.json\n${JSON.stringify(loki(rows)).replace(/.{79}/g, "$&\n")}`,
  "journalctl -o json-pretty": (rows) =>
    rows
      .map(({ line, ms }, index) => {
        const message = JSON.stringify(index === 1 ? [...Buffer.from(`\x1b[0m${line}`)] : line);
        return `{\n\t"MESSAGE" : ${message},\n\t"_HOSTNAME" : "cp1",\n\t"__REALTIME_TIMESTAMP" : "${ms}000"\n}\n`;
      })
      .join(""),
  "CloudWatch's CSV": (rows) =>
    `timestamp,message\n${rows.map(({ line, ms }) => `${ms},${cell(`${line}\n`)}\n`).join("")}`,
  "Grafana's CSV": (rows) =>
    `\ufeff"Time","Line","pod"\r\n${rows.map(({ line, ms }) => `${ms},${cell(line)},etcd-0\r\n`).join("")}`,
  "Kibana's CSV": (rows) =>
    `"@timestamp",log,message\n${rows.map(({ line, iso }) => `"Mar 5, 2026 @ 18${iso.slice(13, -1)}",-,${cell(line)}\n`).join("")}`,
  "CSV with a title and semicolons": (rows) =>
    `sep=;\n\nMessage;Time\n${rows.map(({ line, iso }) => `${cell(line)};${iso}`).join("\n")}`,
};

describe.each(Object.entries(LOGS))("a log with %s", (id, lines) => {
  it.each(Object.entries(EXPORTS))("gives the same causes from %s, in either order", async (_, format) => {
    const { causes } = await reportOf(...lines);
    expect(causes).toMatchObject([{ id, members: ["m1"] }]);
    for (const rows of [rowsOf(lines), rowsOf(lines).reverse()]) {
      const report = await reportOf(format(rows));
      // A prompt or a title counts as a line.
      const shift = /^(\$ |sep=)/.test(format(rows)) ? 1 : 0;
      const shifted = causes[0]!.evidence.map((one) => ({ ...one, line: one.line! + shift }));
      expect(report.causes).toEqual([{ ...causes[0], evidence: shifted }]);
      expect(report.notes).toContainEqual(expect.stringMatching(/^log is a (CSV|JSON) export/));
      expect(JSON.stringify(report)).not.toContain("HUSH");
    }
  });
});

it("reads a cell with several lines", async () => {
  const lines = LOGS["database-corrupt"]!;
  const { causes } = await reportOf("timestamp,message", `${at(0)},${cell(lines.join("\r\n"))}`);
  expect(causes).toEqual((await reportOf(...lines)).causes);
});

it("separates the pods of an export", async () => {
  const rows = rowsOf([failure(0, "walpb: crc mismatch"), ready(1)]);
  const { causes } = await reportOf(
    JSON.stringify(rows.map(({ line, ms }, n) => ({ line, timestamp: ms, pod: `kv-${n}` }))),
  );
  expect(causes).toMatchObject([{ id: "wal-corrupt", members: ["kv-0"] }]);
});

it("reads beyond the limit of a line", async () => {
  const lines = [...Array<string>(3000).fill(ready(0)), failure(3000, "walpb: crc mismatch")];
  const text = JSON.stringify(loki(rowsOf(lines)));
  expect(text.length).toBeGreaterThan(LINE_LENGTH_MAX);
  expect((await reportOf(text)).causes).toMatchObject([{ id: "wal-corrupt", evidence: [{ line: 3001 }] }]);
});

it.each(["Loki on one line", "CloudWatch's CSV"])("says that %s is truncated, and shows no key", async (name) => {
  const text = EXPORTS[name]!(rowsOf(LOGS.nospace!));
  for (let end = text.indexOf("failed to apply"); end < text.indexOf("no space"); end++) {
    const report = await reportOf(text.slice(0, end));
    expect(JSON.stringify(report)).not.toContain("HUSH");
    if (text[end - 1] !== '"') expect(report.notes).toContainEqual(expect.stringContaining("is truncated"));
  }
});

it.each([
  JSON.stringify({ status: { conditions: [{ message: "not ready", lastTransitionTime: at(0) }] } }, null, 2),
  JSON.stringify({ log: ready(0), time: at(0) }),
  JSON.stringify(JSON.parse(ready(0)), null, 2),
  `[root@cp1 ~]# cat log\n${ready(0)}`,
  "message, time and place are not known",
])("takes no other text for an export: %s", (text) => {
  expect([jsonExport, csvExport].filter((format) => format.recognizes(text))).toEqual([]);
});

function entriesOf(format: ExportFormat, pieces: Iterable<string>): (Entry | string)[] {
  const entries: (Entry | string)[] = [];
  const reader = format.reader((entry) => entries.push(entry));
  for (const piece of pieces) reader.write(piece);
  expect(reader.end()).toBe(true);
  return entries.filter((entry) => entry !== "");
}

it.each([
  [jsonExport, "CloudWatch, indented"],
  [csvExport, "Grafana's CSV"],
])("reads the same entries wherever a piece ends: %#", (format, name) => {
  const text = EXPORTS[name]!(rowsOf(LOGS.nospace!));
  expect(entriesOf(format, [text])).toHaveLength(3);
  expect(entriesOf(format, text)).toEqual(entriesOf(format, [text]));
});

it("limits the depth and the strings of JSON, and reads on", () => {
  const long = Array<string>(20).fill("a".repeat(LINE_LENGTH_MAX / 4));
  const pieces = ['[{"deep":', "[".repeat(100_000), "]".repeat(100_000), ',"line":"', ...long, '"},{"line":"b"}]'];
  expect(entriesOf(jsonExport, pieces).map((entry) => (entry as Entry).text.length)).toEqual([LINE_LENGTH_MAX, 1]);
});

it("sorts what does not fit in memory in temporary files, and keeps the order within an instant", async () => {
  const parent = mkdtempSync(join(tmpdir(), "chronology-"));
  const temporary = new TemporaryFiles(parent);
  onTestFinished(() => (temporary.close(), rmSync(parent, { recursive: true })));
  const oldestFirst = Array.from({ length: 2000 }, (_, n) => ({
    text: `é${n}`,
    stamp: at(n >> 1),
    source: "",
    program: "",
  }));
  const streams = [0, 2].flatMap((half) => oldestFirst.filter((_, n) => (n & 2) === half));
  for (const entries of [oldestFirst.toReversed(), streams]) {
    const chronology = new Chronology(temporary, 50_000);
    for (const entry of entries) {
      chronology.add(entry);
      await chronology.spillIfFull(entry.text.length);
    }
    const sorted: unknown[] = [];
    for await (const entry of chronology.entries()) sorted.push(entry);
    expect(sorted).toEqual(oldestFirst);
  }
  expect(readdirSync(temporary.makeDirectory()).length).toBeGreaterThan(8);
});

/** As etcd 3.6 writes it with `--log-format console`. */
function consoleLine(line: string, tab: string): string {
  if (!line.startsWith("{")) return line;
  const { ts, level, caller, msg, ...fields } = JSON.parse(line) as Record<string, string>;
  const pairs = Object.entries(fields).map(([name, value]) => `"${name}": ${JSON.stringify(value)}`);
  return [ts, level, caller, msg, ...(pairs.length === 0 ? [] : [`{${pairs.join(", ")}}`])].join(tab);
}

it.each<[string, (lines: string[]) => string]>([
  ["the console format", (lines) => lines.map((line) => consoleLine(line, "\t")).join("\n")],
  ["the console format with spaces", (lines) => lines.map((line) => consoleLine(line, "    ")).join("\n")],
  [
    "CSV without a header row",
    (lines) => lines.map((line) => (line.includes('"') ? `1,${cell(line)},a` : line)).join("\n"),
  ],
  [
    "curly quotes",
    (lines) =>
      lines
        .join("\n")
        .replace(/"(?=\w)/g, "“")
        .replaceAll('"', "”"),
  ],
  ["no-break spaces", (lines) => lines.join("\n").replaceAll(" ", "\xa0")],
  ["carriage returns", (lines) => lines.join("\r")],
  ["a recording of a terminal", (lines) => lines.join("\r\r\n")],
])("gives the report of the plain log for %s", async (_, format) => {
  for (const [id, lines] of Object.entries(LOGS)) {
    const report = await reportOf(format(lines));
    expect(idsOf(report)).toEqual([id]);
    expect(report).toEqual(await reportOf(...lines));
  }
});
