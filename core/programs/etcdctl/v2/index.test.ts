import { afterEach, beforeEach, expect, it } from "vitest";
import { plainAddressBook } from "../../../base/platform/address-book.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { type ClientService, serveClients } from "../../../etcd/rpc/serve-clients.ts";
import { MemoryServer } from "../../../etcd/rpc/testing/memory-server.ts";
import { etcdctlV2 } from "./index.ts";

let server: MemoryServer;
let service: ClientService;
let url: string;
beforeEach(async () => {
  server = await MemoryServer.open();
  service = await serveClients(server, { listenUrls: ["http://127.0.0.1:0"], enableV2: true });
  url = `http://${service.addresses[0]!}`;
});
afterEach(async () => {
  await service.close();
  server.close();
});

async function etcdctl(line: string): Promise<{ code: number; output: string }> {
  let output = "";
  const stream = { write: (data: Buffer | string) => void (output += data.toString()), isTerminal: false };
  const code = await etcdctlV2({
    argv: ["--endpoints", url, "--no-sync", ...line.split(" ")],
    env: {},
    cwd: "/",
    stdin: (async function* () {})(),
    stdinIsTerminal: false,
    stdout: stream,
    stderr: stream,
    path: (name) => name,
    addressBook: plainAddressBook,
    signal: new AbortController().signal,
  });
  return { code, output };
}

it.each([
  ["auth enable", "auth"],
  ["backup --data-dir a --backup-dir b", "snapshot save FILE"],
  ["member list", "member"],
  ["role list", "role"],
  ["user add root", "user"],
])("'%s' fails, and names the v3 command", async (line, replacement) => {
  expect(await etcdctl(line)).toEqual({
    code: 3,
    output: `Error:  "${line.split(" ")[0]}" is not supported with ETCDCTL_API=2. Use the v3 command: ETCDCTL_API=3 etcdctl ${replacement}\n`,
  });
});

it.each([
  ["GET", "/v2/auth/users", 404],
  ["GET", "/v2/stats/self", 404],
  ["GET", "/v2/machines", 404],
  ["DELETE", "/v2/members/1", 404],
  ["POST", "/v2/members", 405],
  ["GET", "/v2/members", 200],
])("a member answers %s %s with %i", async (method, path, status) => {
  expect((await fetch(url + path, { method })).status).toBe(status);
});

it("a member that refuses to list the members gives its reason", async () => {
  server.cluster.list = () => Promise.reject(new EtcdError("UserEmpty"));
  const response = await fetch(`${url}/v2/members`);
  expect([response.status, await response.json()]).toEqual([500, { message: "etcdserver: user name is empty" }]);
});

it("the v2 users that an earlier release stored neither hide nor lock the keys", async () => {
  const index = (await fetch(`${url}/v2/keys/a?value=1`, { method: "PUT" })).headers.get("x-etcd-index")!;
  for (const [name, value] of Object.entries({ enabled: "true", "users/root": '{"user":"root","roles":["root"]}' })) {
    const record = { key: Buffer.from(`/_etcd_v2/auth/${name}`), value: Buffer.from(value) };
    await server.kv.put(pb.PutRequest.create(record));
  }
  await etcdctl("set /b 2");
  expect(await etcdctl("ls -r /")).toEqual({ code: 0, output: "/a\n/b\n" });
  expect(await etcdctl(`watch --after-index ${index} -r /`)).toEqual({ code: 0, output: "[set] /b\n2\n" });
});
