import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import type { LogReport } from "../../../../core/contract/diagnosis/report.ts";
import { isLogText, isMemberPath } from "./recognize.ts";
import { laneLabels, timelineOf } from "./timeline.ts";

function log(file: string, ...times: (number | undefined)[]): LogReport {
  const events = times.map((time, at) => ({
    line: at + 1,
    count: 1,
    role: "context" as const,
    id: "",
    text: `${file}${at + 1}`,
    ...(time !== undefined && { time }),
  }));
  return { file, member: "", etcdVersion: "", lines: times.length, events };
}

test("the timeline merges logs by time, keeps a panic after its line, and marks the evidence of the right log", () => {
  const logs = [log("c", undefined, undefined), log("a", 100, undefined, 500), log("b", 200, 300)];
  const { rows, span } = timelineOf(
    logs,
    ["a", "b"].map((file) => ({ id: file, evidence: [{ file, line: 2, text: "" }] })),
  );
  expect(rows.filter(({ mark }) => mark === "other-cause")).toMatchObject([{ lane: 2, event: { line: 2 } }]);
  expect(span).toEqual([100, 500]);
  expect(rows.map(({ event, position }) => `${event.text}@${position}`).join(" ")).toBe(
    "a1@0 a2@0 b1@0.25 b2@0.5 a3@1 c1@0 c2@1",
  );
  expect(rows.filter(({ mark }) => mark === "evidence")).toMatchObject([{ lane: 1, event: { line: 2 } }]);
  expect(timelineOf([log("a", 5)], []).rows[0]!.position).toBe(0.5);
});

test("no two lanes have the same label", () => {
  const labels = (...logs: [member: string, file: string][]): string[] =>
    laneLabels(logs.map(([member, file]) => ({ member, file })));
  expect(labels(["m1", "a.log"], ["", "logs/no-quorum-survivor-1.log"], ["", "logs/no-quorum-survivor-2.log"])).toEqual(
    ["m1", "no-quorum-survivor-1.log", "no-quorum-survivor-2.log"],
  );
  expect(labels(["m1", "/logs/0.log"], ["m1", "/logs/1.log"])).toEqual(["m1, 0.log", "m1, 1.log"]);
  expect(labels(["", "/a/etcd/0.log"], ["", "/b/etcd/0.log"])).toEqual(["a/etcd/0.log", "b/etcd/0.log"]);
  expect(labels(["", "all.log"], ["", "all.log"])).toEqual(["all.log (1)", "all.log (2)"]);
});

test("text is taken for a log, unless opening it as a backup explains it", () => {
  const logs = [
    Buffer.from('{"level":"info"}'),
    Buffer.from("\uFEFFpanic: x", "utf16le"),
    Buffer.from("<30>etcd: 5 µ").subarray(0, -1),
  ];
  expect(logs.filter((head) => !isLogText(head))).toEqual([]);
  const others = ["", "\0\0\0\0", "age-encryption.org/v1\n", "<html>"].map((text) => Buffer.from(text));
  expect([...others, gzipSync("text")].filter(isLogText)).toEqual([]);
});

test("a directory of snapshots is not taken for a member's files", () => {
  expect(["etcd/member/wal", "etcd/member/snap/01-02.snap", "0.log.20260101-1200.gz"].every(isMemberPath)).toBe(true);
  expect(["backup/snapshot_1.db", "backup/etcd.snap", "etcd/member/snap/db"].some(isMemberPath)).toBe(false);
});
