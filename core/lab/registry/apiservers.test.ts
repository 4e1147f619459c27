import { expect, it } from "vitest";
import type { StreamFact } from "../../base/probe/apiserver-channel.ts";
import { Apiservers } from "./apiservers.ts";

function started(): Apiservers {
  const servers = new Apiservers(() => 0);
  const hello = { pid: 1, node: "m1", port: 6443, etcdServers: [], root: "/registry", watchCache: true };
  servers.accept("m1", { type: "hello", ...hello, auditLog: "/home/jane/lab/audit.log" });
  return servers;
}

const closed = (id: number, what: Partial<StreamFact> = {}): StreamFact => ({
  kind: "stream",
  id,
  group: "",
  resource: "pods",
  namespace: "",
  from: "controller",
  user: "",
  agent: "kube-controller-manager",
  command: "",
  session: "",
  openedAt: 0,
  asked: "",
  events: 0,
  bookmarks: 0,
  revision: 0,
  endedAt: id,
  ended: "the client disconnected",
  ...what,
});

it("keeps a user's closed watch and a 410 when a component closes many watches", () => {
  const servers = started();
  const many = Array.from({ length: 100 }, (_, index) => closed(index + 3));
  const records = [closed(1, { from: "http", agent: "curl/8" }), closed(2, { expired: true }), ...many];
  servers.accept("m1", { type: "records", records, dropped: 0 });
  expect(
    servers
      .views()[0]!
      .streams.map(({ id }) => id)
      .slice(0, 3),
  ).toEqual([1, 2, 65]);
});

it("keeps the real path of the audit log from the UI", () => {
  const servers = started();
  expect(servers.auditLogOf("m1")).toBe("/home/jane/lab/audit.log");
  expect(JSON.stringify(servers.views())).not.toContain("jane");
});
