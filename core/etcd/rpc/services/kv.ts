/** etcdserverpb.KV (etcd server/etcdserver/api/v3rpc/key.go): validates each request and passes it to the member. */
import { KVService, type ResponseHeader } from "../../../base/proto/gen/etcdserverpb.ts";
import { checkDeleteRange, checkPut, checkRange } from "../checks/range-put-delete.ts";
import { checkTxn } from "../checks/txn.ts";
import type { ServiceBuilder } from "../service-builder.ts";
import { fillHeader } from "./header.ts";

export function addKv(builder: ServiceBuilder, maxTxnOps: number): void {
  const { server } = builder;
  const fill = <T extends { header: ResponseHeader | undefined }>(response: T): T => fillHeader(server, response);
  // hot path: not async, to avoid extra promises
  builder.unary(
    KVService.Range,
    (request, context) => {
      checkRange(request);
      return server.kv.range(request, context);
    },
    fill,
  );
  builder.unary(
    KVService.Put,
    (request, context) => {
      checkPut(request);
      return server.kv.put(request, context);
    },
    fill,
  );
  builder.unary(
    KVService.DeleteRange,
    (request, context) => {
      checkDeleteRange(request);
      return server.kv.deleteRange(request, context);
    },
    fill,
  );
  builder.unary(
    KVService.Txn,
    (request, context) => {
      checkTxn(request, maxTxnOps);
      return server.kv.txn(request, context);
    },
    fill,
  );
  builder.unary(
    KVService.Compact,
    async (request, context) => {
      await server.gate.requireAdmin(context);
      return server.kv.compact(request, context);
    },
    fill,
  );
}
