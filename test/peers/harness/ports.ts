/**
 * Allocates loopback ports for processes that start shortly afterwards. The ports are below the ephemeral range (32768
 * and up on Linux) and the fixed ports of etcd's suites (20000 and up). Each stays reserved until this process exits,
 * so parallel test files never get the same port.
 */
import { once } from "node:events";
import { type Server, createServer } from "node:net";

/** Above 10080, which `fetch` refuses as a bad port. */
const FIRST = 10_100;
const COUNT = 9000;

/** Held until exit: a name in Linux's abstract socket namespace is released with its process. */
const claims: Server[] = [];
/** The next port to try. Each process starts at a different offset. */
let next = (process.pid * 64) % COUNT;

export async function freePorts(count: number): Promise<number[]> {
  const found: number[] = [];
  for (let tries = 0; found.length < count; tries++) {
    if (tries > COUNT) throw new Error(`no ${count} free ports from ${FIRST} to ${FIRST + COUNT - 1}`);
    const port = FIRST + next;
    next = (next + 1) % COUNT;
    if ((await claimed(port)) && (await bindable(port))) found.push(port);
  }
  return found;
}

export async function freePort(): Promise<number> {
  return (await freePorts(1))[0]!;
}

async function claimed(port: number): Promise<boolean> {
  if (process.platform !== "linux") return true;
  const claim = createServer();
  if (!(await listens(claim, `\0quorum-lab-test-port-${port}`))) return false;
  claim.unref();
  claims.push(claim);
  return true;
}

async function bindable(port: number): Promise<boolean> {
  const server = createServer();
  if (!(await listens(server, { port, host: "127.0.0.1", exclusive: true }))) return false;
  server.close();
  await once(server, "close");
  return true;
}

function listens(server: Server, where: string | { port: number; host: string; exclusive: boolean }): Promise<boolean> {
  return new Promise((resolve) => {
    server.once("error", () => resolve(false));
    server.listen(where, () => resolve(true));
  });
}
