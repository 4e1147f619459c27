/** Shared by ss and netstat: selects a host's sockets by state. */
import { connectionsOf, listenersOf, type Socket } from "../../kernel/sockets.ts";
import { ToolError, type Tool } from "../shared/tool.ts";

export const OTHER_KINDS = ["u", "x", "w", "S", "d", "0"];

export interface States {
  readonly listening: boolean;
  readonly connected: boolean;
}

export const statesOf = (call: Tool): States => ({
  listening: call.has("a") || call.has("l"),
  connected: call.has("a") || !call.has("l"),
});

export function socketsOf(call: Tool, { listening, connected }: States): Socket[] {
  const { host, world } = call.shell;
  // all lab programs use TCP over IPv4
  const named = call.values("A").flatMap((kinds) => kinds.split(","));
  const isTcp = call.has("t") || named.some((kind) => ["tcp", "inet", "all"].includes(kind));
  if ((call.has("6") && !call.has("4")) || (!isTcp && (named.length > 0 || OTHER_KINDS.some((kind) => call.has(kind)))))
    return [];
  const connections = connected ? connectionsOf(host, world) : [];
  if (connections === undefined && !listening)
    throw new ToolError(
      "established connections can be listed only when the lab runs on Linux; -l lists listening sockets",
    );
  return [...(listening ? listenersOf(host) : []), ...(connections ?? [])];
}

export const COMMON_OPTIONS = "a,all l,listening t,tcp u,udp x,unix w,raw S,sctp Z,context version,V";
