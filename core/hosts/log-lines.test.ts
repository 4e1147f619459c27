/** Tests the parsing of a member's log lines. */
import { expect, it } from "vitest";
import { logLine, exitReasonIn } from "./log-lines.ts";

const fatal = JSON.stringify({
  level: "fatal",
  ts: "2026-01-02T03:04:05.678Z",
  caller: "x/y.go:1",
  msg: "the member had to stop",
  error: "wal: write 0.wal: no space left on device",
  stacktrace: "at a\nat b",
});

it("a member's exit reason comes from its log, without details that only developers need", () => {
  expect(exitReasonIn(fatal)).toBe("the member had to stop: wal: write 0.wal: no space left on device");
  expect(exitReasonIn('{"level":"info","msg":"bye"}')).toBe("bye");
  expect(exitReasonIn("bind: address already in use")).toBe("bind: address already in use");
  expect(exitReasonIn('{"level":"fatal","msg":"cut o')).toBe('{"level":"fatal","msg":"cut o');
  expect(logLine(1, { at: 5, unit: "etcd.service", pid: 1, text: fatal })).toEqual({
    id: 1,
    at: Date.parse("2026-01-02T03:04:05.678Z"),
    level: "fatal",
    message: "the member had to stop",
    detail: "error=wal: write 0.wal: no space left on device",
  });
});
