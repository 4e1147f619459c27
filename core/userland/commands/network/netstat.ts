/** netstat: lists this host's listening and connected sockets. */
import type { Address } from "../../../base/platform/address-book.ts";
import { programName } from "../../kernel/usage.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { statesOf, socketsOf, COMMON_OPTIONS } from "./socket-list.ts";

function netstat(call: Tool): void {
  const states = statesOf(call);
  const sockets = socketsOf(call, states);
  const line = (
    received: string,
    sent: string,
    local: string,
    peer: string,
    state: string,
    process: string,
    protocol = "tcp",
  ): string =>
    `${protocol.padEnd(5)} ${received.padStart(6)} ${sent.padStart(6)} ${local.padEnd(23)} ${peer.padEnd(23)} ${state.padEnd(11)}${call.has("p") ? ` ${process.padEnd(20)}` : ""}\n`;
  const place = (end: Address | undefined): string => (end === undefined ? "0.0.0.0:*" : `${end.host}:${end.port}`);
  call.write(
    `Active Internet connections (${!states.connected ? "only servers" : states.listening ? "servers and established" : "w/o servers"})\n`,
  );
  call.write(line("Recv-Q", "Send-Q", "Local Address", "Foreign Address", "State", "PID/Program name", "Proto"));
  for (const { received, sent, local, peer, process } of sockets)
    call.write(
      line(
        String(received),
        String(sent),
        place(local),
        place(peer),
        peer === undefined ? "LISTEN" : "ESTABLISHED",
        `${process.pid}/${programName(process)}`.slice(0, 19),
      ),
    );
}

export const commands: Commands = {
  netstat: tool(
    "netstat",
    `${COMMON_OPTIONS} n,numeric,numeric-hosts,numeric-ports,numeric-users 4,inet,ip 6,inet6 A,protocol: p,programs e,extend W,wide N,symbolic v,verbose o,timers`,
    netstat,
  ),
};
