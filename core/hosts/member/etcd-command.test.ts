/** Tests the translation of etcd command lines and config files to real paths. */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { dataDirectoryOf, realCommand } from "./etcd-command.ts";
import { HostTree } from "../files/host-tree.ts";

let directory: string;
let tree: HostTree;
beforeAll(() => {
  directory = realpathSync(mkdtempSync(join(tmpdir(), "quorum-launch-")));
  mkdirSync(join(directory, "host", "etc"), { recursive: true });
  tree = new HostTree(join(directory, "host"));
  writeFileSync(
    join(tree.root, "etc", "etcd.yml"),
    "name: m1\ndata-dir: /var/lib/etcd\nclient-transport-security:\n  cert-file: pki/c.crt\nlisten-client-urls: http://127.0.1.1:2379\n",
  );
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

describe("an etcd command line of a host", () => {
  it("gets real paths in flags and environment, and nothing else is changed", () => {
    const { args, env } = realCommand(
      ["--name", "m1", "--data-dir", "/var/lib/etcd", "-wal-dir=wal", "--listen-client-urls=http://127.0.0.1:2379"],
      { ETCD_CERT_FILE: "/etc/c", ETCD_NAME: "x" },
      tree,
      "/root",
      join(directory, "copy.yml"),
    );
    expect(args).toEqual([
      "--name",
      "m1",
      `--data-dir=${tree.root}/var/lib/etcd`,
      `--wal-dir=${tree.root}/root/wal`,
      "--listen-client-urls=http://127.0.0.1:2379",
      "--enable-v2=true",
    ]);
    expect(env).toEqual({ ETCD_CERT_FILE: `${tree.root}/etc/c`, ETCD_NAME: "x" });
  });
  it("gets real paths for the keys of --auth-token and for the old --log-output", () => {
    const token = (root: string): string =>
      `jwt,pub-key=${root}/etc/jwt.pub,priv-key=${root}/etc/jwt.key,sign-method=RS256`;
    const { args, env } = realCommand(
      ["--auth-token", token(""), "--log-output=stderr,/etc/log"],
      { ETCD_AUTH_TOKEN: token("") },
      tree,
      "/",
      "",
    );
    expect(args.slice(0, 2)).toEqual([`--auth-token=${token(tree.root)}`, `--log-output=stderr,${tree.root}/etc/log`]);
    expect(env).toEqual({ ETCD_AUTH_TOKEN: token(tree.root) });
  });
  it("gets a copy of its config file with real paths in it", () => {
    const { args } = realCommand(["--config-file", "etc/etcd.yml"], {}, tree, "/", join(directory, "run", "copy.yml"));
    expect(args).toEqual([`--config-file=${join(directory, "run", "copy.yml")}`]);
    expect(parse(readFileSync(join(directory, "run", "copy.yml"), "utf8"))).toEqual({
      name: "m1",
      "data-dir": `${tree.root}/var/lib/etcd`,
      "client-transport-security": { "cert-file": `${tree.root}/pki/c.crt` },
      "listen-client-urls": "http://127.0.1.1:2379",
      "enable-v2": true,
    });
  });
  it("parses that file as etcd does, so that no path is left untranslated", () => {
    writeFileSync(
      join(tree.root, "odd.yml"),
      "data-dir: /a\ndata-dir: /b\nWAL-dir: /w\npre-vote: no\ndiscovery-config: {client: {secure: {key: /k}}}\n",
    );
    realCommand(["--config-file=/odd.yml"], {}, tree, "/", join(directory, "odd.yml"));
    expect(parse(readFileSync(join(directory, "odd.yml"), "utf8"))).toMatchObject({
      "data-dir": `${tree.root}/b`,
      "wal-dir": `${tree.root}/w`,
      "pre-vote": false,
      "discovery-config": { client: { secure: { key: `${tree.root}/k` } } },
    });
  });
  it("enables the v2 API, which the playbook writes to, unless the command line disables it", () => {
    const argsOf = (args: string[], env: Record<string, string> = {}): readonly string[] =>
      realCommand(args, env, tree, "/", join(directory, "y")).args;
    expect(argsOf(["--name=m1"])).toEqual(["--name=m1", "--enable-v2=true"]);
    expect(argsOf(["--enable-v2=false"])).toEqual(["--enable-v2=false"]);
    expect(argsOf([], { ETCD_ENABLE_V2: "false" })).toEqual([]);
    expect(argsOf([], { ETCD_CONFIG_FILE: "/nosuch" })).toEqual([]);
  });
  it("leaves a missing or invalid config file for etcd to report", () => {
    expect(realCommand(["--config-file=/nosuch"], {}, tree, "/", join(directory, "x")).args).toEqual([
      `--config-file=${tree.root}/nosuch`,
    ]);
  });
  it("reports its data directory", () => {
    expect(dataDirectoryOf(["--config-file", "/etc/etcd.yml"], {}, tree, "/")).toBe("/var/lib/etcd");
    expect(dataDirectoryOf(["--name=m1"], {}, tree, "/root")).toBe("/root/m1.etcd");
    expect(dataDirectoryOf([], { ETCD_DATA_DIR: "d" }, tree, "/root")).toBe("/root/d");
  });
});
