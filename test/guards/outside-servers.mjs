/**
 * The services of a user's computer, for outside-addresses.test.ts. It must run in a network namespace of its own.
 * Arguments: the first wildcard port, the first loopback port, their number, and the port of a server that redirects.
 * It prints "ready", and then the port of each connection.
 */
import { once } from "node:events";
import { createServer } from "node:net";
import { networkInterfaces } from "node:os";

const { lo, ...others } = networkInterfaces();
if (Object.keys(others).length > 0) throw new Error("this network namespace has more than loopback");
const [wildcard, loopback, count, redirecting] = process.argv.slice(2).map(Number);
const loopbackHosts = ["127.0.0.2", ...lo.map(({ address }) => address)];

function serve(port, host, head = "200 OK") {
  const server = createServer((socket) => {
    process.stdout.write(`${port}\n`);
    socket.on("error", () => undefined).resume();
    socket.end(`HTTP/1.1 ${head}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
  });
  return once(server.listen({ port, host }), "listening");
}

for (let at = 0; at < count; at++) {
  await serve(wildcard + at);
  for (const host of loopbackHosts) await serve(loopback + at, host);
}
await serve(redirecting, "127.0.0.1", `302 Found\r\nLocation: http://127.0.0.2:${loopback}/`);
process.stdout.write("ready\n");
process.stdin.resume().on("end", () => process.exit());
