/**
 * The JSON of log viewers and their APIs:
 * - Loki: `data.result[].values[]` are pairs of a time and a line, after the labels in `stream` (`streamsString` in the
 *   tests of its package queryrange).
 * - Grafana's download: `[{line, timestamp, fields}]` (`logRowsToReadableJson` in its source).
 * - CloudWatch: `events[]` (https://docs.aws.amazon.com/AmazonCloudWatchLogs/latest/APIReference/API_FilteredLogEvent.html),
 *   and for Logs Insights, `results[][]` of `{field, value}`.
 * - Elasticsearch: `hits.hits[]._source` (https://github.com/kubernetes/kubernetes/issues/25127).
 * - `journalctl -o json-pretty`: one document for each entry.
 */
import { type Entry, entryOf, isFields, isZap, sourceOf } from "../entry.ts";
import { type ExportFormat, LEADING_LINES_MAX } from "./format.ts";
import { JsonStream } from "./json-stream.ts";

const START = new RegExp(String.raw`^(?:.*\r?\n){0,${LEADING_LINES_MAX}}?\s{0,64}(?:(\{\r?\n)|\{ ?"|\[\s{0,64}[[{])`);

export const jsonExport: ExportFormat = {
  name: "JSON",
  recognizes(head) {
    const start = START.exec(head);
    if (start === null || head.startsWith('{"level"')) return false;
    let isExport: boolean | undefined;
    const stream = new JsonStream({
      element(value, parents) {
        const entry = isExport === undefined ? entryIn(value, parents) : undefined;
        // Without a time, it is something else that has a message, such as the condition of a pod.
        if (entry === undefined || entry.stamp === "") return false;
        // A document on each line, and etcd's own records, are read line by line.
        isExport = parents.length > 0 || (start[1] !== undefined && isFields(value) && !isZap(value));
        return true;
      },
      text: () => {},
    });
    stream.write(head);
    stream.end();
    return isExport === true;
  },
  reader: (onEntry) =>
    new JsonStream({
      element(value, parents) {
        const entry = entryIn(value, parents);
        if (entry !== undefined) onEntry(entry);
        return entry !== undefined;
      },
      text: onEntry,
    }),
};

function entryIn(value: unknown, parents: readonly unknown[]): Entry | undefined {
  if (isFields(value)) return entryOf(value);
  const row = value as unknown[];
  const [stamp, text] = row;
  const result = parents.at(-2);
  if (typeof stamp === "string" && typeof text === "string" && isFields(result) && isFields(result.stream))
    return { text, stamp, source: sourceOf(result.stream), program: "" };
  const cells = row.filter(isFields).filter(({ field }) => typeof field === "string");
  if (cells.length === 0) return undefined;
  return entryOf(Object.fromEntries(cells.map(({ field, value }) => [field as string, value])));
}
