/** The subset of haproxy needed in front of API servers: it forwards TCP connections to healthy servers. */
import { once } from "node:events";
import { createServer, type Server, type Socket } from "node:net";
import { existsSync, readFileSync } from "../../../base/platform/permissions/fs.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { Backend, dial } from "./backend.ts";
import { backendOf, type Proxy, readConfiguration } from "./configuration.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

const TLS_HANDSHAKE = 0x16;
const answer = (status: string, text: string): string =>
  `HTTP/1.1 ${status}\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n${text}`;

/** @param onListening called with the ports once it is serving */
export async function haproxy(io: ProgramIo, onListening: (ports: readonly number[]) => void): Promise<number> {
  const report = (level: string, text: string): void => io.stderr.write(`${`[${level}]`.padEnd(10)} : ${text}\n`);
  const fail = (...texts: readonly string[]): number => {
    for (const text of texts) report("ALERT", text);
    return 1;
  };
  if (io.argv.includes("-v") || io.argv.includes("-vv")) {
    io.stdout.write("HAProxy version 2.8 (partial implementation by Quorum Lab: TCP and health checks)\n");
    return 0;
  }
  const file = io.argv[io.argv.indexOf("-f") + 1];
  if (!io.argv.includes("-f") || file === undefined) return fail("Usage : haproxy [-f <cfgfile>] [ -c ] [ -v ]");
  if (!existsSync(io.path(file)))
    return fail(`Cannot open configuration file/directory ${file} : ${missingFileReason(io, file)}`);
  const { proxies, alerts } = readConfiguration(readFileSync(io.path(file), "utf8"), file);
  if (alerts.length > 0)
    return fail(...alerts.map((one) => `config : ${one}`), "config : Fatal errors found in configuration.");
  for (const proxy of proxies.filter(({ uses }) => uses.some(({ length }) => length > 1)))
    report(
      "WARNING",
      `lab: conditions are not evaluated: every connection to '${proxy.name}' goes to '${backendOf(proxy)}'`,
    );
  if (io.argv.includes("-c")) {
    io.stdout.write("Configuration file is valid\n");
    return 0;
  }
  const backends = proxies
    .filter(({ kind }) => kind !== "frontend")
    .map((one) => new Backend(one, io.addressBook, (text) => report("WARNING", text)));
  const listeners: Server[] = [];
  const sockets = new Set<Socket>();
  const kept = (socket: Socket): Socket => {
    sockets.add(socket);
    return socket
      .setNoDelay()
      .on("error", () => undefined)
      .on("close", () => sockets.delete(socket));
  };
  try {
    for (const proxy of proxies) {
      for (const { host, port } of proxy.binds) {
        const listener = createServer(
          (client) =>
            void serve(kept(client), proxy, backends, (server) =>
              kept(dial(io.addressBook, { host: server.host, port: server.port || port })),
            ).catch(() => client.destroy()),
        );
        listeners.push(listener);
        try {
          await once(listener.listen(io.addressBook.listenAt({ host: host || "*", port })), "listening");
        } catch (error) {
          const why =
            (error as NodeJS.ErrnoException).code === "EADDRINUSE"
              ? "Address already in use"
              : "Cannot assign requested address";
          return fail(
            `Binding for frontend ${proxy.name}: cannot bind socket (${why}) for [${host.replace(/^\*?$/, "0.0.0.0")}:${port}]`,
            "Some protocols failed to start their listeners! Exiting.",
          );
        }
      }
    }
    report("NOTICE", "Loading success.");
    onListening(proxies.flatMap(({ binds }) => binds.map(({ port }) => port)));
    await Promise.all([
      io.signal.aborted || once(io.signal, "abort"),
      ...backends.flatMap((one) => one.proxy.servers.map((server) => one.watch(server, io.signal))),
    ]);
    return 0;
  } finally {
    for (const listener of listeners) listener.close();
    for (const socket of sockets) socket.destroy();
  }
}

async function serve(
  client: Socket,
  proxy: Proxy,
  backends: readonly Backend[],
  open: (place: { host: string; port: number }) => Socket,
): Promise<unknown> {
  const backend = backends.find((one) => one.proxy.name === backendOf(proxy));
  // Debian's default mode is http, so without `mode tcp` TLS traffic is parsed as HTTP
  if (proxy.mode === "http" || backend?.proxy.mode === "http") {
    const [first] = (await once(client, "data")) as [Buffer];
    if (first[0] === TLS_HANDSHAKE)
      return client.end(answer("400 Bad request", "Your browser sent an invalid request.\n"));
    const rows = backends.flatMap(({ proxy: { name, servers }, down }) =>
      servers.map((one) => `${name},${one.name},${down.has(one) ? "DOWN" : "UP"}\n`),
    );
    if (proxy.stats) return client.end(answer("200 OK", `# pxname,svname,status\n${rows.join("")}`));
    client.pause().unshift(first);
  }
  for (const server of backend?.next() ?? []) {
    const upstream = open(server);
    if (!(await once(upstream, "connect").catch(() => false))) continue;
    if (client.destroyed) return upstream.destroy();
    client.setTimeout(backend!.proxy.idleMs || proxy.idleMs, () => client.destroy());
    client.on("close", () => upstream.destroy());
    upstream.on("close", () => client.end());
    return client.pipe(upstream).pipe(client);
  }
  return client
    .resume()
    .end(
      proxy.mode === "http"
        ? answer("503 Service Unavailable", "No server is available to handle this request.\n")
        : "",
    );
}
