/** The packaging configuration and the command line of the desktop app, tested without Electron. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { browserCommandLine, programFor, readOptions, windowArguments } from "./options.ts";

interface BuilderConfig {
  readonly productName: string;
  readonly files: readonly string[];
  readonly extraResources: readonly (string | { readonly from: string })[];
  readonly mac: { readonly minimumSystemVersion: string };
}

describe("the packaged app", () => {
  const config = parse(readFileSync(resolve("electron-builder.yml"), "utf8")) as BuilderConfig;

  test("does not package node_modules, including just-bash's optional runtimes", () => {
    expect(config.files).toContain("!node_modules/**");
  });

  test("takes its resources from named paths, so that packaging does not scan the whole checkout", () => {
    const sources = config.extraResources.map((resource) => (typeof resource === "string" ? "." : resource.from));
    expect(sources).not.toContain(".");
  });

  test("the docs name the version of Electron that is shipped, and the oldest macOS that it runs on", () => {
    const { devDependencies } = JSON.parse(readFileSync("package.json", "utf8")) as {
      devDependencies: { electron: string };
    };
    const page = readFileSync("docs/reference/install.md", "utf8");
    expect(page).toContain(`Electron ${devDependencies.electron}`);
    expect(page).toContain(`macOS ${Number.parseInt(config.mac.minimumSystemVersion, 10)} or later`);
  });

  test("the command for Windows starts the executable that is built", () => {
    expect(readFileSync("electron/command.ts", "utf8")).toContain(`/${config.productName}.exe"`);
  });

  test("the build produces Electron's entry point", () => {
    const { main } = JSON.parse(readFileSync(resolve("package.json"), "utf8")) as { main: string };
    expect(main).toBe("dist/electron/main.mjs");
  });
});

describe("the app's options", () => {
  test("are found among the flags of Electron and Chromium", () => {
    expect(readOptions(["electron", "--inspect=0", ".", "--members", "5", "--lab=/x/y", "--no-sandbox"], 2)).toEqual({
      lab: "/x/y",
      members: 5,
      published: [],
      files: [],
    });
    expect(readOptions(["electron", ".", "--members", "many"], 2)).toEqual({
      lab: undefined,
      members: 3,
      published: [],
      files: [],
    });
  });

  test("--publish is parsed, and an invalid value is an error", () => {
    const port = { address: "127.0.0.1", port: 12379, host: "m1", hostPort: 2379 };
    expect(readOptions(["electron", ".", "--publish", "12379:m1:2379", "--publish=12379:m1:2379"], 2)).toMatchObject({
      published: [port, port],
    });
    expect(() => readOptions(["electron", ".", "--publish", "2379"], 2)).toThrow(
      "--publish takes [ADDRESS:]PORT:HOST:HOSTPORT, not 2379",
    );
  });

  test.each([
    ["a.db --lab mine b.qlab", ["a.db", "b.qlab"]],
    ["a.qclass --lessons mine", ["a.qclass"]],
    ["open a.qrec", ["a.qrec"]],
    ["--disable-gpu file:///tmp/a%20b.db", ["/tmp/a b.db"]],
  ])("%s is parsed as file arguments", (line, files) => {
    expect(readOptions(["app", ...line.split(" ")], 1).files).toEqual(files);
  });
});

describe("a command line of the installed app", () => {
  const meant = (line: string) =>
    programFor(line.match(/\S+/g) ?? [], (path) =>
      ["a.db", "lab", "exam", "backup", "check", "class", "lesson"].includes(path),
    );

  test.each(["", "start", "--lab sh", "a.db", "open gone.qrec", "--disable-gpu"])("'%s' opens the window", (line) => {
    expect(meant(line)).toBeUndefined();
  });

  test.each([
    "sh -c ls",
    "--members 1 sh a.db",
    "lab list",
    "exam --tasks 2",
    "class pack intro",
    "lesson new terms",
    "backup check a.db",
    "check --endpoints https://m1:2379",
    "--help",
    "--browser",
    "--port=80",
    "--origin=https://lab.example.com",
    "misspelt",
  ])("'%s' stays in the terminal", (line) => {
    expect(meant(line)).toEqual({ name: "quorum-lab", args: line.split(" ") });
  });

  test("reaches Electron with its sandbox, and without an argument that looks like a URL", () => {
    const line = "--no-sandbox open --publish localhost:8080:m1:80 --lab x --disable-gpu a.db";
    const passed = windowArguments(line.split(" "));
    expect(passed).toEqual(["--publish=localhost:8080:m1:80", "--lab=x", "--disable-gpu", "open", "a.db"]);
  });

  test.each([
    ["--no-sandbox", "start --browser"],
    ["start --disable-gpu --members 1", "start --browser --members=1"],
    ["open a.qrec", "open --browser -- a.qrec"],
    ["file:///tmp/a.db b.db", "open --browser -- /tmp/a.db"],
  ])("'%s' becomes '%s' if the window cannot open", (line, expected) => {
    expect(browserCommandLine(line.split(" "))).toEqual(expected.split(" "));
    expect(meant(expected)).toMatchObject({ name: "quorum-lab" });
  });

  test("may name an etcd program, even after the arguments that an AppImage adds", () => {
    expect(meant("--no-sandbox etcdctl get a")).toEqual({ name: "etcdctl", args: ["get", "a"] });
  });
});
