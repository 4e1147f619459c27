import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { Address, AddressBook } from "../address-book.ts";
import { parseAllowedAddresses } from "./allowed-addresses.ts";
import { lookup, resolveSrv, reverse } from "./dns.ts";
import { request, SecureAgent } from "./http.ts";
import { LabNetwork } from "./lab-network.ts";
import { Listeners } from "./listeners.ts";
import { connect, connectTls, destination, openToLab } from "./sockets.ts";

/** A lab whose hosts share 127.0.0.1, as on macOS. */
function lab(allowed = ""): {
  readonly book: Required<Pick<AddressBook, "resolve" | "network">>;
  readonly listeners: Listeners;
} {
  const directory = mkdtempSync(join(tmpdir(), "quorum-listeners-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const settings = { listeners: directory, allowed: parseAllowedAddresses(allowed) };
  const network = new LabNetwork(settings, (address) => address === "127.0.0.1");
  return { book: { resolve: (address) => address, network }, listeners: new Listeners(directory) };
}

async function listening(server: Server, port = 0): Promise<Address> {
  onTestFinished(() => void server.close());
  await once(server.listen(port, "127.0.0.1"), "listening");
  return { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
}

const closingServer = (): Server => createServer((socket) => socket.destroy());

const outcomeOf = (socket: Socket): Promise<string> =>
  once(socket, "connect")
    .then(
      () => "connected",
      (error: NodeJS.ErrnoException) => error.code!,
    )
    .finally(() => socket.destroy());

const outcome = (book: AddressBook, address: Address): Promise<string> =>
  outcomeOf(connect(destination(book, address)));

describe("a connection in a lab", () => {
  it("reaches a listener of that lab, but not of another lab", async () => {
    const [own, other] = [lab().book, lab().book];
    const at = await listening(openToLab(closingServer(), own));
    expect([await outcome(own, at), await outcome(other, at)]).toEqual(["connected", "ECONNREFUSED"]);
  });

  it("is refused by TCP, TLS, HTTP and HTTPS if another program listens on the lab's address", async () => {
    const place = destination(lab().book, await listening(closingServer()));
    const clients = [
      connect(place),
      connectTls(place),
      request(place).end(),
      request({ ...place, agent: new SecureAgent() }).end(),
    ];
    const errors = await Promise.all(
      clients.map(async (client) => ((await once(client, "error"))[0] as Error).message),
    );
    expect(errors).toEqual(clients.map(() => `connect ECONNREFUSED 127.0.0.1:${place.port}`));
  });

  it("is refused once the lab's server has closed, even while that server has a client", async () => {
    const { book } = lab();
    const server = openToLab(createServer(), book);
    const at = await listening(server);
    const client = connect(destination(book, at));
    onTestFinished(() => void client.destroy());
    await once(server, "connection");
    server.close();
    expect(book.network.refusal(at)?.code).toBe("ECONNREFUSED");
    await listening(server, at.port);
    expect(book.network.refusal(at)).toBeUndefined();
  });

  it("is refused after the listener's process has exited, and after the lab was opened again", async () => {
    const { book, listeners } = lab();
    const at = await listening(closingServer());
    listeners.add(at, spawnSync(process.execPath, ["--version"]).pid);
    expect(await outcome(book, at)).toBe("ECONNREFUSED");
    for (const forget of [() => listeners.removeAllOf(process.pid), () => listeners.reset()]) {
      listeners.add(at, process.pid);
      expect(await outcome(book, at)).toBe("connected");
      forget();
      expect(await outcome(book, at)).toBe("ECONNREFUSED");
    }
  });

  it.each(["2130706433", "0x7f.1", "0177.0.0.1", "127.1", "::ffff:127.0.0.1"])(
    "is refused for the spelling %s, with the way to allow it",
    async (host) => {
      const { port } = await listening(closingServer());
      const [error] = (await once(connect(destination(lab().book, { host, port })), "error")) as [Error];
      const key = `${host.includes(":") ? `[${host}]` : host}:${port}`;
      expect(error.message).toBe(
        `${key} is outside this lab. To allow it, start Quorum Lab with QUORUM_LAB_ALLOW=${key}`,
      );
    },
  );

  it("reports a name as unknown, and says how to allow a name with a domain", () => {
    const { network } = lab().book;
    expect(network.refusal({ host: "m9", port: 1 })?.code).toBe("ENOTFOUND");
    expect(network.refusal({ host: "a.test", port: 1 })?.message).toBe(
      "lookup a.test: no such host. If a.test:1 is outside this lab, start Quorum Lab with QUORUM_LAB_ALLOW=a.test:1",
    );
  });

  it("reaches the address that the user allows, and no other port", async () => {
    const [allowed, other] = [await listening(closingServer()), await listening(closingServer())];
    const { book } = lab(`LOCALHOST:${allowed.port}`);
    expect([await outcome(book, allowed), await outcome(book, other)]).toEqual(["connected", "ECONNREFUSED"]);
  });
});

it("a lab sends no DNS query", async () => {
  const { book } = lab();
  // The system would resolve this spelling without a server.
  for (const query of [lookup, reverse, resolveSrv])
    await expect(query("127.1", book)).rejects.toThrow("getaddrinfo ENOTFOUND 127.1");
  expect(await lookup("127.0.0.1", book)).toEqual([{ address: "127.0.0.1", family: 4 }]);
});

describe("the user's list of addresses", () => {
  it("is separated by commas or spaces", () => {
    expect(parseAllowedAddresses(" localhost:1, [::1]:2 Hook.Test:3,127.0.0.2:2379")).toEqual([
      "127.0.0.1:1",
      "[::1]:2",
      "hook.test:3",
      "127.0.0.2:2379",
    ]);
  });

  it.each(["127.0.0.1", "a:0", "a:65536", "http://a:1", "*:1", "::1:1"])("rejects %s", (text) => {
    expect(() => parseAllowedAddresses(text)).toThrow(`QUORUM_LAB_ALLOW has "${text}", which is not HOST:PORT`);
  });

  it.each(["127.0.0.1:2379", "localhost:6443", "[::1]:2380"])(
    "rejects %s, which a lab's scripts use for their host",
    (text) => {
      expect(() => parseAllowedAddresses(text)).toThrow("the host's own program");
    },
  );
});
