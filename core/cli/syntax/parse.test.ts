import { describe, expect, it } from "vitest";
import { COMMANDS } from "./commands/index.ts";
import type { CommandInput } from "./input.ts";
import { parseCommandLine, usageAdvice } from "./parse.ts";
import { UsageError } from "./usage-error.ts";

const split = (line: string): string[] => line.match(/\S+/g) ?? [];

function inputOf(line: string): CommandInput {
  const parsed = parseCommandLine(split(line));
  if (parsed.kind !== "command") throw new Error(`parsed as ${parsed.kind}`);
  return parsed.input;
}

function errorOf(line: string): string {
  try {
    parseCommandLine(split(line));
  } catch (error) {
    if (error instanceof UsageError) return `${error.message}\n${usageAdvice(error, split(line))}`;
  }
  throw new Error(`${line} is not a usage error`);
}

describe("finding the command", () => {
  it.each([
    ["", "start", []],
    ["--lab sh", "start", []],
    ["--members 1 sh a.sh", "sh", ["a.sh"]],
    ["sh -", "sh", ["-"]],
    ["lab", "lab list", []],
    ["lab --labs x create list", "lab create", ["list"]],
    ["lab create help", "lab create", ["help"]],
    ["backup size -- --help", "backup size", ["--help"]],
  ])("parses '%s' as %s", (line, name, operands) => {
    expect(inputOf(line)).toMatchObject({ command: { name }, operands });
  });

  it.each<[string, string | undefined]>([
    ["help", undefined],
    ["-h", undefined],
    ["lab --help", "lab"],
    ["backup help", "backup"],
    ["backup help size", "backup size"],
    ...COMMANDS.flatMap(({ name }): [string, string][] => [
      [`help ${name}`, name],
      [`${name} --help`, name],
    ]),
  ])("shows help for '%s'", (line, name) => {
    expect(parseCommandLine(split(line))).toMatchObject({ kind: "help", topic: name && { name } });
  });

  it("gives an option the same form in every command, because options can precede the command", () => {
    const forms = COMMANDS.flatMap(({ options }) =>
      Object.entries(options).map(([name, { value, short }]) => [name, `${value === undefined} ${short}`] as const),
    );
    const last = new Map(forms);
    expect(forms.filter(([name, form]) => last.get(name) !== form)).toEqual([]);
  });
});

describe("options of other commands", () => {
  it.each([
    "drill list --port 5",
    "lab list --seed x",
    "drill list --tls",
    "drill list --tasks 2",
    "lab list --etcd x",
    "lab list --name x",
    "lab list --endpoints x",
    "class list --labs x",
    "backup size a --port 1",
    "check --endpoints a:1 --version",
    "lab list --version",
  ])("are rejected in '%s'", (line) => {
    expect(errorOf(line)).toContain(" has no option --");
  });
});

describe("usage errors", () => {
  it.each([
    ["dril list", 'unknown command "dril"', '"drill"', ""],
    ["rehearse a.db", 'unknown command "rehearse"', '"backup rehearse"', ""],
    ["self-test", 'unknown command "self-test"', '"info --check"', ""],
    ["list lab", 'unknown command "list"', '"lab list"', ""],
    ["lab lsit", 'unknown command "lsit"; lab takes one of list, ', '"lab list"', " lab"],
    ["backup a.db check", 'unknown command "a.db"', '"backup check"', " backup"],
    ["help backup chek", 'unknown command "chek"', '"backup check"', " backup"],
    ["--prot 80", "Unknown option '--prot'", '"--port"', ""],
    ["lab create a --member 3", "Unknown option '--member'", '"--members"', " lab create"],
    ["check --endpoint a:1", "Unknown option '--endpoint'", '"--endpoints"', " check"],
  ])("suggests a name for '%s'", (line, message, suggestion, topic) => {
    expect(errorOf(line).split("\n")).toEqual([
      expect.stringContaining(message),
      `Did you mean ${suggestion}?`,
      `Run "quorum-lab help${topic}" for usage.`,
      "",
    ]);
  });

  it.each([
    ["xyzzy", 'unknown command "xyzzy"'],
    ["--constructor", "Unknown option '--constructor'"],
    ["backup", "backup takes one of check, "],
    ["xyzzy --help", 'unknown command "xyzzy"'],
    ["backup xyzzy --help", 'unknown command "xyzzy"'],
    ["drill run", "drill run takes the name of one drill"],
    ["start now", "start takes no names"],
    ["drill run a --seed", "--seed needs a value"],
    ["drill run a --report --json", "--report needs a value"],
    ["drill list --json=1", "--json takes no value"],
  ])("prints only the error and where to find help for '%s'", (line, message) => {
    expect(errorOf(line).split("\n")).toEqual([expect.stringContaining(message), expect.stringMatching(/^Run /), ""]);
  });

  it("suggests a value of an option", () => {
    expect(() => inputOf("exam --topic bakup").choice("topic", ["backup", "security"])).toThrow(
      expect.objectContaining({ suggestions: ["backup"] }),
    );
  });
});
