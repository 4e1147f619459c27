/** OpenBSD nc: scans ports (-z) or connects to one. It cannot listen. */
import type { Socket } from "node:net";
import { resolveHost } from "../../resolve-host.ts";
import { pause } from "../../../base/platform/pause.ts";
import { dial, dialError } from "../../web/dial.ts";
import type { Commands } from "../command.ts";
import { isCut } from "../shared/fault-effects.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

const CONNECT_SECONDS = 5;
const PORT_MAX = 65_535;

/** `2379`, `2379-2381` */
function portsOf(word: string): number[] {
  const [, first = 0, last = first] = (/^(\d+)(?:-(\d+))?$/.exec(word) ?? []).map((one) =>
    one === undefined ? undefined : Number(one),
  );
  if (last > PORT_MAX) throw new ToolError(`port number too large: ${last}`);
  if (first < 1 || last < first) throw new ToolError(`port number invalid: ${word}`);
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

/** @returns the reason if the connection fails */
async function connected({ io, shell }: Tool, host: string, port: number, timeoutMs: number): Promise<Socket | string> {
  const target = resolveHost(shell, host);
  if (target?.off === true) return "No route to host";
  if (target === undefined || !isCut(shell, target.name))
    return dial(io.addressBook, { host, port }, AbortSignal.any([io.signal, AbortSignal.timeout(timeoutMs)])).catch(
      dialError,
    );
  await pause(timeoutMs, io.signal);
  return "Connection timed out";
}

/** Relays data until the peer closes the connection or is idle for the -w timeout. */
async function talk(call: Tool, socket: Socket, silenceMs: number): Promise<void> {
  const { io } = call;
  const send = async (): Promise<void> => {
    for await (const piece of io.stdin) {
      if (socket.destroyed) return;
      await new Promise((resolve) => socket.write(piece, resolve));
    }
    if (call.has("N")) socket.end();
    if (call.has("q")) setTimeout(end, Number(call.value("q")) * 1000).unref();
  };
  const end = (): void => void socket.destroy();
  io.signal.addEventListener("abort", end, { once: true });
  socket.setTimeout(silenceMs, end);
  // the connection may close before the input ends
  if (!call.has("d")) send().catch(end);
  try {
    for await (const piece of socket) {
      io.stdout.write(piece as Buffer);
      await io.stdout.drained?.();
    }
  } catch (error) {
    if (!socket.destroyed) throw error;
  }
}

async function nc(call: Tool): Promise<number> {
  const { io } = call;
  const [host, ...ports] = call.words;
  if (call.has("l") || call.has("u"))
    throw new ToolError("the lab supports only outgoing TCP connections, not listening or UDP");
  if (host === undefined || ports.length === 0)
    throw new ToolError("usage: nc [-dNvz] [-w timeout] destination port...");
  if (!/^\d*\.?\d+$/.test(call.value("w") ?? "0")) throw new ToolError(`timeout invalid: ${call.value("w")!}`);
  const name = io.addressBook.resolve({ host, port: 0 }).host;
  if (
    call.shell.world.host(host) === undefined &&
    io.addressBook.network?.refusal({ host: name, port: 0 })?.code === "ENOTFOUND" &&
    !io.addressBook.network.allowsName(name)
  )
    throw new ToolError(`getaddrinfo for host "${host}" port ${ports[0]!}: Name or service not known`);
  const waitMs = Math.min(2 ** 31 - 1, Math.round(Number(call.value("w") ?? 0) * 1000));
  const report = (line: string): void => void (call.has("v") && !io.signal.aborted && io.stderr.write(`${line}\n`));
  let code = 1;
  for (const port of ports.flatMap(portsOf)) {
    if (io.signal.aborted) break;
    const socket = await connected(call, host, port, waitMs || CONNECT_SECONDS * 1000);
    if (typeof socket === "string") report(`nc: connect to ${host} port ${port} (tcp) failed: ${socket}`);
    else {
      report(`Connection to ${host} ${port} port [tcp/*] succeeded!`);
      if (!call.has("z")) await talk(call, socket, waitMs);
      socket.destroy();
      code = 0;
    }
  }
  return code;
}

export const commands: Commands = { nc: tool("nc", "w: q: z v n t d N l u p: 4", nc) };
