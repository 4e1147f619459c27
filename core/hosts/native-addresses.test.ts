/** The addresses that real etcd, its tools and an upstream kube-apiserver are given. No program is run. */
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { HostAddressBook } from "../base/platform/address-book.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import { hostAddressBook } from "../programs/host-address-book.ts";
import { ApiserverService } from "./apiserver/apiserver-service.ts";
import { HostTree } from "./files/host-tree.ts";
import { refusedProcess } from "./member/member-process.ts";
import { realServerCommand } from "./real-etcd/server-command.ts";
import { realToolCommand } from "./real-etcd/tool-command.ts";

const base = mkdtempSync(join(tmpdir(), "quorum-native-addresses-"));
for (const name of ["host", "listeners"]) mkdirSync(join(base, name));
const tree = new HostTree(join(base, "host"));
const addresses = { self: "m1", hosts: { m1: "127.0.0.1" }, ports: {} };
const bookWith = (...allowed: string[]): HostAddressBook =>
  hostAddressBook({ ...addresses, network: { listeners: join(base, "listeners"), allowed } });

const foreign = createServer();
/** a port of the host's address on which a program outside the lab listens */
let port: number;

beforeAll(async () => {
  await once(foreign.listen(0, "127.0.0.1"), "listening");
  ({ port } = foreign.address() as AddressInfo);
});
afterAll(() => {
  foreign.close();
  rmSync(base, { recursive: true, force: true });
});

/** Port 0 is always free. */
const OWN = "--listen-client-urls=http://m1:0 --listen-peer-urls=http://m1:0";
const server = (line: string, book = bookWith(), env = {}) =>
  realServerCommand(`${OWN} ${line}`.split(" "), env, {
    tree,
    root: tree.root,
    cwd: "/",
    book,
    configCopy: join(base, "copy"),
  });
const etcdctl = (endpoint: string, addressBook = bookWith()) =>
  realToolCommand("etcdctl", {
    argv: ["get", "a", "--endpoints", endpoint],
    env: {},
    path: (name) => tree.real(name),
    addressBook,
  });

describe.skipIf(process.platform === "win32")("real etcd and its tools", { timeout: 60_000 }, () => {
  it("do not start with an address outside the lab, in a flag, a variable or a file", () => {
    const url = `http://127.1:${port}`;
    const advice = `start Quorum Lab with QUORUM_LAB_ALLOW=127.1:${port}`;
    writeFileSync(tree.real("/etcd.yml"), `initial-cluster: a=${url}`);
    expect(() => server(`--initial-cluster=a=${url}`)).toThrow(advice);
    expect(() => server("--name=a", bookWith(), { ETCD_DISCOVERY_ENDPOINTS: url })).toThrow(advice);
    expect(() => server("--config-file=/etcd.yml")).toThrow(advice);
    expect(() => etcdctl(url)).toThrow(advice);
  });

  it("do not start with a name that the computer would resolve", () => {
    expect(() => etcdctl("http://localhost")).toThrow("lookup localhost: no such host");
    expect(() => server("--discovery-srv=lab.invalid")).toThrow("a lab has no DNS");
  });

  it("do not start with a port that a program outside the lab holds, until the user allows it", () => {
    expect(() => etcdctl(`m1:${port}`)).toThrow(`127.0.0.1:${port} is outside this lab`);
    expect(etcdctl(`m1:${port}`, bookWith(`127.0.0.1:${port}`))).toMatchObject({
      args: ["get", "a", `--endpoints=127.0.0.1:${port}`],
    });
  });

  it("do not make another program's port the lab's by trying to listen on it", () => {
    const { listeners } = server(`--listen-metrics-urls=http://m1:${port}`);
    expect(listeners.map((one) => one.port)).toEqual([0, 0]);
  });
});

it.each(["--etcd-servers=URL", "--etcd_servers=URL/", "--etcd-servers-overrides=/events#URL"])(
  "an upstream kube-apiserver does not start with an outside address in %s",
  async (flag) => {
    let output = "";
    const service = new ApiserverService({
      ...{ program: "kube-apiserver", environment: {}, cwd: "/", tree, addresses, book: bookWith(), isOurs: false },
      args: [flag.replace("URL", `http://127.1:${port}`)],
      clock: nodeClock,
      spawnMember: () => refusedProcess("it was started"),
      onWord: () => undefined,
      onOutput: (data) => (output += data.toString()),
    });
    expect((await service.ended).code).toBe(1);
    expect(output).toContain(`lab: 127.1:${port} is outside this lab`);
  },
);
