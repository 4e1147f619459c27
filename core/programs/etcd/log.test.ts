import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type LogSettings, createLog, timestamp } from "./log.ts";
import { RotatingFile } from "./rotating-file.ts";

describe("zap log format", () => {
  let directory: string;
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "etcd-log-"));
  });
  afterEach(() => rmSync(directory, { recursive: true }));
  const written = (settings: Partial<LogSettings>, write: (log: ReturnType<typeof createLog>) => void): string => {
    const file = join(directory, "log");
    write(createLog({ level: "info", format: "json", outputs: [file], ...settings }));
    return readFileSync(file, "utf8");
  };

  it("writes one JSON object per line, with exact IDs, and nothing below the level", () => {
    const text = written({}, (log) => {
      log.debug("unseen");
      log.info("ready", { id: 13455796455940752355n, urls: ["http://a:1"], error: new Error("no"), absent: undefined });
    });
    expect(text.endsWith("}\n")).toBe(true);
    expect(text).toContain('"msg":"ready","id":13455796455940752355,"urls":["http://a:1"],"error":"no"}');
    expect(Object.keys(JSON.parse(text) as object).slice(0, 4)).toEqual(["level", "ts", "caller", "msg"]);
  });
  it("separates fields with tabs in the console format", () => {
    expect(written({ format: "console" }, (log) => log.warn("careful", { a: 1 }))).toMatch(
      /^\S+\twarn\t\S+\tcareful\t\{"a": 1\}\n$/,
    );
  });
  it("uses the location in etcd's source as the caller, and a separate logger for raft", () => {
    const [ready, raft] = written({}, (log) => {
      log.info("ready to serve client requests");
      log.info("8e9e05c52164694d became leader at term 2", { logger: "raft" });
    }).split("\n");
    expect(ready).toContain('"caller":"embed/serve.go:139","msg":"ready to serve client requests"}');
    expect(raft).toMatch(
      /,"logger":"raft","caller":"v3@v3\.6\.0\/raft\.go:970","msg":"8e9e05c52164694d became leader at term 2"\}$/,
    );
  });
  it("adds a stack trace to errors, without this program's own frames", () => {
    expect(JSON.parse(written({}, (log) => log.fatal("failed to open database"))) as object).toHaveProperty(
      "stacktrace",
      "backend/backend.go:205",
    );
    expect(
      JSON.parse(
        written({}, (log) => log.warn("hm"))
          .split("\n")
          .at(-2)!,
      ) as object,
    ).not.toHaveProperty("stacktrace");
  });
  it("samples a frequent message: the first 100 per second, then every 100th", () => {
    const text = written({}, (log) => {
      for (let count = 0; count < 1000; count++) log.info("again");
      log.info("other");
    });
    const lines = text.trim().split("\n");
    expect(lines.at(-1)).toContain('"msg":"other"');
    // a new second may start while they are written, which resets the count
    expect(lines.length).toBeGreaterThanOrEqual(110);
    expect(lines.length).toBeLessThan(400);
  });
  it("allows changing the level at run time", () => {
    const text = written({ level: "warn" }, (log) => {
      log.info("before");
      log.setLevel("debug");
      log.debug("after");
    });
    expect(text).not.toContain("before");
    expect(text).toContain("after");
  });
  it("reports an output that cannot be opened with Go's message, and discards writes to /dev/null", () => {
    expect(() => createLog({ level: "info", format: "json", outputs: [join(directory, "none", "log")] })).toThrow(
      /^open sink ".*": open .*: no such file or directory$/,
    );
    createLog({ level: "info", format: "json", outputs: ["/dev/null", join(directory, "unused")] }).info("x");
    expect(existsSync(join(directory, "unused"))).toBe(false);
  });
  it("rotates a file at its maximum size, and keeps the configured number of backups", () => {
    const path = join(directory, "etcd.log");
    let now = Date.parse("2026-11-24T09:30:00.000Z");
    const file = new RotatingFile(
      path,
      { maxSize: 1, maxAge: 0, maxBackups: 2, localTime: false, compress: false },
      () => new Date((now += 1000)),
    );
    const line = `${"x".repeat(400 * 1024)}\n`;
    for (let count = 0; count < 9; count++) file.write(line);
    file.close();
    const aside = readdirSync(directory).filter((name) => name !== "etcd.log");
    expect(aside).toHaveLength(2);
    for (const name of aside) expect(name).toMatch(/^etcd-2026-11-24T09-30-\d\d\.000\.log$/);
    expect(statSync(path).size).toBeLessThan(1024 * 1024);
  });
  it("writes timestamps with microseconds and a time zone", () => {
    expect(timestamp(new Date())).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}(Z|[+-]\d{4})$/);
  });
});
