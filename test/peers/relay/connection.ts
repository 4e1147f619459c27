/** Carries one TCP connection over the two directions of a link. */
import { connect, type Socket, type TcpNetConnectOpts } from "node:net";
import type { Link } from "./link.ts";

/** A large write arrives piece by piece, so the receiver's read timeout does not expire while data flows. */
const SEGMENT_BYTES = 8192;

/**
 * @param accepted a paused socket
 * @param onOpened gets the socket to the target, once the handshake has made its round trip
 */
export function relayConnection(
  accepted: Socket,
  target: TcpNetConnectOpts,
  [forward, back]: readonly [Link, Link],
  onOpened: (socket: Socket) => void,
): void {
  let hasGivenUp = false;
  const early: Buffer[] = [];
  const keep = (data: Buffer): void => void early.push(data);
  accepted.on("data", keep).once("end", () => (hasGivenUp = true));
  accepted.resume();
  // The dialer's own handshake has ended at the relay. Its first bytes wait, as they would for the real handshake.
  forward.send(0, () => back.send(0, open));

  function open(): void {
    if (hasGivenUp || accepted.destroyed) return void accepted.destroy();
    const opened = connect({ ...target, noDelay: true, allowHalfOpen: true });
    onOpened(opened);
    accepted.off("data", keep);
    carry(opened, accepted, back);
    carry(accepted, opened, forward, early);
  }
}

/**
 * Reads at most 64 KiB at a time, and no more until that has been transmitted. On a narrow link, this is how much one
 * connection can queue in front of the others.
 */
function carry(from: Socket, to: Socket, link: Link, early: readonly Buffer[] = []): void {
  const send = (data: Buffer): void => {
    let queuedMs = 0;
    for (let at = 0; at < data.length; at += SEGMENT_BYTES) {
      const segment = data.subarray(at, at + SEGMENT_BYTES);
      queuedMs = link.send(segment.length, () => void (to.writable && to.write(segment)));
    }
    if (queuedMs < 1) return;
    from.pause();
    setTimeout(() => from.resume(), queuedMs).unref();
  };
  if (early.length > 0) send(Buffer.concat(early));
  from.on("data", send);
  from.once("end", () => link.send(0, () => to.end()));
  from.once("close", () => link.send(0, () => to.destroySoon()));
}
