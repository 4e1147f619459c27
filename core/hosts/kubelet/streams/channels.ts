/**
 * Multiplexes streams over one WebSocket (apimachinery util/remotecommand, v5.channel.k8s.io). Each message starts with
 * its stream number.
 */
import type { WebSocket } from "ws";

export const STDIN = 0;
export const STDOUT = 1;
export const STDERR = 2;
/** Carries the command's result, as a Status. */
export const ERROR = 3;
export const RESIZE = 4;
/** Followed by the number of the stream that is closed. */
export const CLOSE = 255;

export function sendOn(socket: WebSocket, stream: number, data: Buffer | string): void {
  if (data.length > 0) socket.send(Buffer.concat([Buffer.from([stream]), Buffer.from(data as string)]));
}
