/**
 * Framing of the message stream: repeated 8-byte big-endian length, then raftpb.Message (rafthttp/msg_codec.go). The
 * same frame precedes the database in a snapshot POST.
 */
import { Message, MessageType } from "../../base/proto/gen/raftpb.ts";
import { Writer } from "../../base/proto/wire.ts";
import { ByteQueue } from "./byte-queue.ts";

/** etcd's size limit for a message on a stream */
export const STREAM_MESSAGE_BYTES_MAX = 512 * 1024 * 1024;
/** etcd's size limit for the message that precedes a database */
export const SNAPSHOT_MESSAGE_BYTES_MAX = 64 * 1024 * 1024;

export class FrameError extends Error {
  override readonly name = "FrameError";
  readonly code = "peer.frame";
}

/** Keeps an idle stream alive. Never passed to Raft, whose own messages always have From and To. */
export const linkHeartbeat: Message = Message.create({ type: MessageType.MsgHeartbeat });

export function isLinkHeartbeat(message: Message): boolean {
  return message.type === MessageType.MsgHeartbeat && message.from === 0n && message.to === 0n;
}

export interface StreamEncoder {
  encode(message: Message): Buffer;
}

export interface StreamDecoder {
  /**
   * Consumes bytes and delivers the messages that they complete, including link heartbeats.
   * @throws FrameError, WireError: the stream is unusable
   */
  push(chunk: Buffer, deliver: (message: Message, bytes: number) => void): void;
}

/** Reads an 8-byte length. @throws FrameError if it exceeds `max` */
export function readLength(bytes: Buffer, position: number, max: number): number {
  const length = bytes.readUInt32BE(position) * 4294967296 + bytes.readUInt32BE(position + 4);
  if (length > max) throw new FrameError("error limit exceeded");
  return length;
}

export function writeUint64(buffer: Buffer, value: number, position: number): void {
  buffer.writeUInt32BE(Math.floor(value / 4294967296), position);
  buffer.writeUInt32BE(value % 4294967296, position + 4);
}

export function encodeMessageFrame(message: Message): Buffer {
  const size = Message.size(message);
  const frame = Buffer.allocUnsafe(8 + size);
  writeUint64(frame, size, 0);
  const writer = new Writer(frame);
  writer.position = 8;
  Message.write(message, writer);
  return frame;
}

export const messageStreamEncoder: StreamEncoder = { encode: encodeMessageFrame };

export class MessageStreamDecoder implements StreamDecoder {
  private readonly queue = new ByteQueue();
  /** length of the body being read; undefined while the length itself is being read */
  private length: number | undefined;

  push(chunk: Buffer, deliver: (message: Message, bytes: number) => void): void {
    this.queue.push(chunk);
    for (;;) {
      if (this.length === undefined) {
        if (this.queue.length < 8) return;
        this.length = readLength(this.queue.take(8), 0, STREAM_MESSAGE_BYTES_MAX);
      }
      if (this.queue.length < this.length) return;
      const bytes = this.length;
      this.length = undefined;
      deliver(Message.decode(this.queue.take(bytes)), bytes);
    }
  }
}
