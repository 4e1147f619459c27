/** Tests the command lines and environment for real etcd, etcdctl and etcdutl, without running them. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { hostAddressBook } from "../../programs/host-address-book.ts";
import { HostTree } from "../files/host-tree.ts";
import { programOf, releasesOf } from "./releases.ts";
import { realServerCommand } from "./server-command.ts";
import { type RealTool, realToolCommand } from "./tool-command.ts";

const base = mkdtempSync(join(tmpdir(), "quorum-real-commands-"));
afterAll(() => rmSync(base, { recursive: true, force: true }));
mkdirSync(join(base, "host"));
const tree = new HostTree(join(base, "host"));
const book = hostAddressBook({ self: "m1", hosts: { m1: "127.0.9.1", m2: "127.0.9.2" }, ports: {} });
const configCopy = join(base, "config.json");
const shown = (words: readonly string[]): string => words.join(" ").replaceAll(tree.root, "HOST");

describe.skipIf(process.platform === "win32")("real etcd's command line", () => {
  const server = (line: string, env: Record<string, string> = {}) =>
    realServerCommand(line.split(" "), env, { tree, root: tree.root, cwd: "/root", book, configCopy });
  const config = (text: string): unknown => {
    writeFileSync(tree.real("/etcd.yml"), text);
    server("--config-file /etcd.yml");
    return JSON.parse(shown([readFileSync(configCopy, "utf8")]));
  };

  it("has the host's address and directory in place of etcd's defaults", () => {
    expect(shown(server("--name ../../a --log-level warn").args)).toBe(
      "--name=../../a --log-level=warn --data-dir=HOST/a.etcd --listen-client-urls=http://127.0.9.1:2379 " +
        "--listen-peer-urls=http://127.0.9.1:2380 --advertise-client-urls=http://127.0.9.1:2379",
    );
  });

  it.each(["http://0.0.0.0:1", "http://[::]:1", "http://localhost:1,http://m1:1"])(
    "listens on its host for %s",
    (urls) => {
      expect(server(`-listen-metrics-urls ${urls}`).args[0]).toBe("--listen-metrics-urls=http://127.0.9.1:1");
    },
  );

  it.each(["http://192.0.2.1:1", "http://m2:1", "unix:///tmp/a:1", "http://m1"])("refuses to listen on %s", (url) => {
    expect(() => server(`--listen-client-http-urls=${url}`)).toThrow("listens only on its host's address");
    expect(() => server("--name a", { ETCD_LISTEN_PEER_URLS: url })).toThrow("listens only on its host's address");
    expect(() => config(`listen-client-urls: ${url}`)).toThrow("listens only on its host's address");
  });

  it.each([
    ["--a-later-file /a", "flag provided but not defined: -a-later-file"],
    ["--test.coverprofile=/a", "flag provided but not defined: -test.coverprofile"],
    ["--pre-vote true", "'true' is not a valid flag"],
    ["--name", "flag needs an argument: -name"],
    ["--initial-cluster a;&=http://m1:1,b=unixs://a:1", "cannot connect to unixs://a:1"],
    ["--initial-cluster a=%75nix://a:1", "cannot connect to %75nix://a:1"],
    ["--discovery-endpoints http://unix:1", "cannot connect to http://unix:1"],
    ["--discovery-endpoints passthrough:///unix:/a", "cannot connect to passthrough"],
    ["--distributed-tracing-address unix:///a", "cannot connect to unix:///a"],
    ["--log-outputs /%2e%2e/a", 'it contains "%"'],
    ["--auth-token jwt,later-key=/a", "the option later-key=/a of auth-token is not known"],
    ["--wal-dir /", "cannot use the host's root directory"],
  ])("refuses %s", (line, reason) => expect(() => server(line)).toThrow(reason));

  it.each(["--log-outputs /comma", "--auth-token jwt,pub-key=/comma"])(
    "refuses a link that makes two paths of %s",
    (line) => {
      rmSync(join(tree.root, "comma"), { force: true });
      symlinkSync("/a,/outside", join(tree.root, "comma"));
      expect(() => server(line)).toThrow('it contains ","');
    },
  );

  it("keeps log files and keys inside the host", () => {
    const { args } = server("--log-outputs file:///a,systemd/journal,../../b --auth-token jwt,priv-key=/k,ttl=1m");
    expect(shown(args.slice(0, 2))).toBe(
      "--log-outputs=HOST/root/file:/a,stderr,HOST/b --auth-token=jwt,priv-key=HOST/k,ttl=1m",
    );
  });

  it("passes on no unknown variable or key, and reports them", () => {
    writeFileSync(tree.real("/later.yml"), "later-file: /a\npeer-transport-security: {crl: /a}");
    const { env, notices } = server("--config-file /later.yml", { ETCD_LATER_FILE: "/a" });
    expect([env, readFileSync(configCopy, "utf8").includes('"/a"')]).toEqual([{}, false]);
    expect(notices.map((line) => line.replace(/ is not known.*/s, ""))).toEqual([
      "lab: the variable ETCD_LATER_FILE",
      "lab: the key later-file in /later.yml",
      "lab: the key crl in /later.yml",
    ]);
  });

  it("gets only etcd's own variables", () => {
    const { env } = server("--name a", { LD_PRELOAD: "a.so", ETCD_INITIAL_CLUSTER: "a=http://m1:1,b=http://m2:1" });
    expect(env).toEqual({ ETCD_INITIAL_CLUSTER: "a=http://127.0.9.1:1,b=http://127.0.9.2:1" });
  });

  it("translates a config file as Go reads it, and refuses one that it cannot read", () => {
    expect(
      config(
        "Data-Dir: /../d\nListenMetricsUrls: [{}]\nlog-outputs: [systemd/journal, /log]\npeer-transport-security: {key-file: k}",
      ),
    ).toEqual({
      "data-dir": "HOST/d",
      "log-outputs": ["stderr", "HOST/log"],
      "peer-transport-security": { "key-file": "HOST/root/k" },
      "listen-client-urls": "http://127.0.9.1:2379",
      "listen-peer-urls": "http://127.0.9.1:2380",
      "advertise-client-urls": "http://127.0.9.1:2379",
    });
    expect(() => config("a: [")).toThrow("cannot read the config file /etcd.yml");
    expect(() => config(`log-rotation-config-json: '{"FileName":"/a"}'`)).toThrow("cannot name a file");
  });

  it("refuses a data directory that contains a link", () => {
    mkdirSync(tree.real("/linked/member"), { recursive: true });
    symlinkSync(base, tree.real("/linked/member/wal"));
    expect(() => server("--data-dir /linked")).toThrow("symbolic link");
  });
});

describe.skipIf(process.platform === "win32")("the command lines of the real etcdctl and etcdutl", () => {
  function tool(line: string, env: Record<string, string> = {}): string {
    const [name, ...argv] = line.split(" ");
    const command = realToolCommand(name as RealTool, {
      argv,
      env,
      addressBook: book,
      path: (one) => tree.real(one, "/root"),
    });
    return typeof command === "string" ? `built-in: ${command}` : shown(command.args);
  }

  it("have real paths and addresses, but keys and values as typed", () => {
    expect(tool("etcdctl --cacert ca put /a -w json -- -1")).toBe(
      "put /a --endpoints=127.0.9.1:2379 --cacert=HOST/root/ca -w=json -- -1",
    );
    expect(tool("etcdctl snapshot save ../../s.db", { ETCDCTL_ENDPOINTS: "m2:2379" })).toBe("snapshot save HOST/s.db");
    expect(tool("etcdutl snapshot rest s.db --name ../../a")).toMatch(
      /^snapshot rest HOST\/root\/s.db .* --data-dir=HOST\/a.etcd$/,
    );
  });

  it("have the shell's directory where a directory is left out", () => {
    expect(tool("etcdutl backup")).toBe("backup --data-dir=HOST/root --backup-dir=HOST/root");
  });

  it.each([
    ["etcdctl get a --endpoints unix-abstract:a", "cannot connect to unix-abstract:a"],
    ["etcdctl member add a --peer-urls unixs://a:1", "cannot connect to unixs://a:1"],
    ["etcdctl snapshot save /", "cannot use the host's root directory"],
  ])("refuse %s", (line, reason) => expect(() => tool(line)).toThrow(reason));

  it.each([
    ["etcdctl get a --later=/a", "the lab does not know the flag --later"],
    ["etcdutl later /a", "the lab cannot translate this command"],
    ["etcdctl watch a --=link/sh", "it could start a program on your computer"],
  ])("leave %s to the built-in program, with the reason", (line, reason) =>
    expect(tool(line)).toBe(`built-in: ${reason}`),
  );

  it.each(["lock a sh", "watch a -- sh", "watch -i", "wat a", "make-mirror m2:2379", "user add a", "--user a get b"])(
    "leave etcdctl %s to the built-in program",
    (line) => expect(tool(`etcdctl ${line}`)).toMatch(/^built-in: /),
  );
});

it("a host selects only among the releases that the user chose", () => {
  const old = { directory: join(base, "gone"), hosts: [], version: "3.5.1" };
  const named = { ...old, hosts: ["m2"], version: "3.6.1" };
  expect([releasesOf("m1", [old, named])?.installed, releasesOf("m2", [old, named])?.installed]).toEqual([old, named]);
  expect(releasesOf("m1", [named])).toBeUndefined();
  expect(() => programOf(releasesOf("m1", [old])!, "etcd", "3.7.0")).toThrow("the lab's real etcd is 3.5.1");
  expect(() => programOf(releasesOf("m1", [old])!, "etcd", "3.5.9")).toThrow("no longer exists");
});
