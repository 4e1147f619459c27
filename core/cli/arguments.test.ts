import { describe, expect, test } from "vitest";
import { COMMANDS } from "./syntax/commands/index.ts";
import { UsageError } from "./syntax/usage-error.ts";
import { readArguments } from "./arguments.ts";

describe("--publish", () => {
  test("can be repeated, and defaults to no ports", () => {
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
  ])("rejects %j", (argv) => {
    expect(() => readArguments(argv)).toThrow(UsageError);
  });
});

describe("--origin", () => {
  test.each([
    ["https://lab.example.com", "https://lab.example.com"],
    ["HTTPS://Lab.Example.com:443/", "https://lab.example.com"],
    ["https://192.0.2.1:8443", "https://192.0.2.1:8443"],
    ["https://bücher.example", "https://xn--bcher-kva.example"],
  ])("reads %s as %s, and opens no browser", (given, origin) => {
    for (const command of [["start"], ["open", "a.qrec"]])
      expect(readArguments([...command, "--port=8080", `--origin=${given}`])).toMatchObject({ origin, open: false });
  });

  test.each([
    "http://lab.example.com",
    "lab.example.com",
    "*",
    "null",
    "https://*.example.com",
    "https://a.example,https://b.example",
    "https://a.example;script-src",
    "https://lab.example.com/ada",
    "https://lab.example.com/?a",
    "https://lab.example.com/#token",
    "https://ada@lab.example.com",
  ])("rejects %s", (origin) => {
    expect(() => readArguments(["--port=8080", `--origin=${origin}`])).toThrow("of the form https://HOST[:PORT]");
  });

  test.each([[[]], [["--port=0"]]])("needs a fixed port: %j", (port) => {
    expect(() => readArguments([...port, "--origin=https://lab.example.com"])).toThrow("--origin needs --port");
  });
});

describe("opening a recording", () => {
  test("takes a file and the options of the UI", () => {
    expect(readArguments(["open", "a.qrec", "--no-open"])).toMatchObject({
      command: "open",
      file: "a.qrec",
      port: 0,
      open: false,
    });
    expect(readArguments(["open", "--port=8080", "--", "a.qrec"])).toMatchObject({
      command: "open",
      file: "a.qrec",
      port: 8080,
      open: true,
    });
  });

  test.each([[["open"]], [["open", "a.qrec", "b.qrec"]], [["start", "--open", "a.qrec"]]])("rejects %j", (argv) => {
    expect(() => readArguments(argv)).toThrow(UsageError);
  });
});

test.each(COMMANDS.flatMap(({ examples }) => examples))("accepts the example '%s'", (example) => {
  const words = example.replace(/\\\n| > .*/g, "").match(/'[^']*'|\S+/g)!;
  expect(() => readArguments(words)).not.toThrow();
});

test.each([
  ["-c ls", "start has no option -c; it applies only to quorum-lab sh"],
  ["sh", "sh takes a FILE or -c"],
  ["completion powershell", "completion takes one of bash, zsh, fish"],
])("rejects '%s'", (line, message) => {
  expect(() => readArguments(line.split(" "))).toThrow(message);
});
