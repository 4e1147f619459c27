import { describe, expect, it } from "vitest";
import { parseOverrides, serversOf } from "./etcd-overrides.ts";
import { parseFlags } from "./flags.ts";

describe("--etcd-servers-overrides", () => {
  const flags = parseFlags([
    "--etcd-servers-overrides=/events#http://a:1;http://b:1,apps/*#http://c:1",
    "--etcd-servers-overrides",
    "apps/deployments#http://d:1",
  ]);
  const servers = (group: string, plural: string): unknown =>
    serversOf(parseOverrides(flags["etcd-servers-overrides"]), { group, plural, custom: false });

  it("moves the events of both groups", () => {
    expect([servers("", "events"), servers("events.k8s.io", "events")]).toEqual(
      Array(2).fill(["http://a:1", "http://b:1"]),
    );
    expect(servers("", "pods")).toBeUndefined();
  });

  it("prefers a resource's own entry to its group's", () => {
    expect([servers("apps", "deployments"), servers("apps", "replicasets")]).toEqual([["http://d:1"], ["http://c:1"]]);
  });

  it.each(["events#http://a:1", "/events", "/events#http://a:1,http://b:1", "a/b/c#http://a:1"])(
    "rejects %s",
    (text) => {
      expect(() => parseOverrides(text)).toThrow(
        "--etcd-servers-overrides invalid, must be of format: group/resource#servers",
      );
    },
  );
});
