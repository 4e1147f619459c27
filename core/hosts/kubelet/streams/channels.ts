/** Streams over one WebSocket (apimachinery util/remotecommand, v5.channel.k8s.io): each message begins with the number of its stream. */
import type { WebSocket } from "ws";

export const STDIN = 0;
export const STDOUT = 1;
export const STDERR = 2;
/** how it has ended, as a Status */
export const ERROR = 3;
export const RESIZE = 4;
/** followed by the number of the stream that has come to its end */
export const CLOSE = 255;

export function sendOn(socket: WebSocket, stream: number, data: Buffer | string): void {
  if (data.length > 0) socket.send(Buffer.concat([Buffer.from([stream]), Buffer.from(data as string)]));
}
