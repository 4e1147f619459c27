/** etcdserverpb.Maintenance (etcd server/etcdserver/api/v3rpc/maintenance.go). */
import { createHash } from "node:crypto";
import { readAhead } from "../../../base/platform/read-ahead.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import {
  AlarmRequest_AlarmAction,
  MaintenanceService,
  SnapshotResponse,
} from "../../../base/proto/gen/etcdserverpb.ts";
import { DATABASE_CHUNK_BYTES } from "../../server/api.ts";
import { Writer } from "../../../base/proto/wire.ts";
import { SENT_BYTES_WAITING_MAX } from "../service.ts";
import type { ServiceBuilder } from "../service-builder.ts";
import { fillHeader } from "./header.ts";

/** Size of a snapshot message's blob; only the last data message may be shorter. */
const BLOB_BYTES = 32 * 1024;
/** Space for the fields of a snapshot message other than the blob. */
const MESSAGE_REST_BYTES = 256;
const NOTHING: Buffer = Buffer.alloc(0);

/** Notifies the health service of defragmentations. */
export interface DefragListener {
  started(): void;
  finished(): void;
}

export function addMaintenance(builder: ServiceBuilder, defrag: DefragListener): void {
  const { server } = builder;
  builder.unary(MaintenanceService.Alarm, async (request, context) => {
    await (request.action === AlarmRequest_AlarmAction.GET
      ? server.gate.requireUser(context)
      : server.gate.requireAdmin(context));
    return fillHeader(server, await server.maintenance.alarm(request, context));
  });
  builder.unary(MaintenanceService.Status, async (_request, context) => {
    await server.gate.requireUser(context);
    return fillHeader(server, server.maintenance.status());
  });
  builder.unary(MaintenanceService.Defragment, async (_request, context) => {
    await server.gate.requireAdmin(context);
    defrag.started();
    try {
      const response = await server.maintenance.defragment();
      response.header = undefined;
      return response;
    } finally {
      defrag.finished();
    }
  });
  builder.unary(MaintenanceService.Hash, async (_request, context) => {
    await server.gate.requireAdmin(context);
    return fillHeader(server, await server.maintenance.hash());
  });
  builder.unary(MaintenanceService.HashKV, async (request, context) => {
    await server.gate.requireAdmin(context);
    return fillHeader(server, await server.maintenance.hashKv(request));
  });
  builder.unary(MaintenanceService.MoveLeader, async (request, context) => {
    await server.gate.requireAdmin(context);
    if (server.memberId !== server.leader()) throw new EtcdError("NotLeader");
    const response = await server.maintenance.moveLeader(request, context);
    response.header = undefined;
    return response;
  });
  builder.unary(MaintenanceService.Downgrade, async (request, context) => {
    await server.gate.requireAdmin(context);
    return fillHeader(server, await server.maintenance.downgrade(request));
  });
  builder.serverStream(MaintenanceService.Snapshot, async (_request, _send, context, call) => {
    await server.gate.requireAdmin(context);
    const version = server.storageVersion();
    const database = await server.maintenance.snapshot();
    const hash = createHash("sha256");
    // two buffers suffice: each chunk is copied into messages before the next but one is read
    const messages = new ReusedMessages();
    const scratch = [Buffer.allocUnsafeSlow(DATABASE_CHUNK_BYTES), Buffer.allocUnsafeSlow(DATABASE_CHUNK_BYTES)];
    try {
      let left = database.size;
      let scraps = NOTHING;
      for await (const read of readAhead(database.read(scratch))) {
        hash.update(read);
        const chunk = scraps.length === 0 ? read : Buffer.concat([scraps, read]);
        // all blobs but the last have the same size
        const whole = left === chunk.length ? chunk.length : chunk.length - (chunk.length % BLOB_BYTES);
        for (let at = 0; at < whole; at += BLOB_BYTES) {
          if (call.signal.aborted) return;
          const blob = chunk.subarray(at, Math.min(whole, at + BLOB_BYTES));
          left -= blob.length;
          const sending = call.send(messages.encode(SnapshotResponse.create({ remainingBytes: left, blob, version })));
          if (sending !== undefined) await sending;
        }
        scraps = Buffer.from(chunk.subarray(whole));
      }
    } finally {
      database.release();
    }
    await call.send(
      SnapshotResponse.encode(SnapshotResponse.create({ remainingBytes: 0, blob: hash.digest(), version })),
    );
  });
}

/**
 * Encodes snapshot messages into reused buffers. With a new buffer each, garbage collection takes a quarter of the
 * time.
 */
class ReusedMessages {
  private readonly buffers = Array.from({ length: SENT_BYTES_WAITING_MAX / BLOB_BYTES + 1 }, () =>
    Buffer.allocUnsafeSlow(BLOB_BYTES + MESSAGE_REST_BYTES),
  );
  private turn = 0;

  encode(message: SnapshotResponse): Buffer {
    const writer = new Writer(this.buffers[this.turn++ % this.buffers.length]!);
    SnapshotResponse.write(message, writer);
    return writer.buffer.subarray(0, writer.position);
  }
}
