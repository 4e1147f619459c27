/** Tests the command lines of `etcd gateway` and `etcd grpc-proxy`. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { isProxy, proxyPort, realProxyArgs } from "./etcd-proxy.ts";
import { HostTree } from "../files/host-tree.ts";

describe("a proxy's command line on a host", () => {
  const tree = new HostTree(mkdtempSync(join(tmpdir(), "quorum-proxy-")));
  afterAll(() => rmSync(tree.root, { recursive: true }));
  it("gets real paths, and keeps its addresses as they were typed", () => {
    const typed = ["grpc-proxy", "start", "--cacert", "/etc/ca", "--key=k", "--listen-addr=0.0.0.0:23790", "--cert="];
    expect(realProxyArgs(typed, tree, "/root")).toEqual([
      "grpc-proxy",
      "start",
      `--cacert=${tree.real("/etc/ca")}`,
      `--key=${tree.real("/root/k")}`,
      "--listen-addr=0.0.0.0:23790",
      "--cert=",
    ]);
  });
  it("is distinguished from a member's, and gives its port", () => {
    expect([["gateway", "start"], ["grpc-proxy"], ["--name", "gateway"], []].map(isProxy)).toEqual([
      true,
      true,
      false,
      false,
    ]);
    expect(
      [
        ["gateway", "start"],
        ["x", "--listen-addr=:1"],
        ["x", "--listen-addr", "m1:2"],
      ].map(proxyPort),
    ).toEqual([23790, 1, 2]);
  });
});
