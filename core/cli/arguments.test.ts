import { describe, expect, test } from "vitest";
import { readArguments, UsageError } from "./arguments.ts";

describe("ports that other machines reach", () => {
  test("are told one by one, to a lab that is started", () => {
    expect(readArguments(["--publish", "12379:m1:2379", "--publish=127.0.0.1:6443:m2:6443"])).toMatchObject({
      command: "serve",
      published: [{ port: 12379 }, { host: "m2" }],
    });
    expect(readArguments(["--no-open"])).toMatchObject({ published: [] });
  });

  test.each([
    [["--publish", "2379"]],
    [["sh", "-c", "true", "--publish", "1:m1:2"]],
    [["lab", "list", "--publish", "1:m1:2"]],
    [["open", "a.qrec", "--publish", "1:m1:2"]],
  ])("%j is no way to do it", (argv) => {
    expect(() => readArguments(argv)).toThrow(UsageError);
  });
});

describe("opening a recording", () => {
  test("by a command of its own, and by an option of start", () => {
    expect(readArguments(["open", "a.qrec", "--no-open"])).toMatchObject({
      command: "open",
      file: "a.qrec",
      port: 0,
      open: false,
    });
    expect(readArguments(["start", "--open", "a.qrec", "--port=8080"])).toMatchObject({
      command: "open",
      file: "a.qrec",
      port: 8080,
      open: true,
    });
    expect(readArguments(["--open=a.qrec"])).toMatchObject({ command: "open", file: "a.qrec" });
  });

  test.each([[["open"]], [["open", "a.qrec", "b.qrec"]], [["--open"]]])("%j is no way to do it", (argv) => {
    expect(() => readArguments(argv)).toThrow(UsageError);
  });
});
