/** etcdserverpb.Lease (etcd server/etcdserver/api/v3rpc/lease.go). */
import { EtcdError } from "../../../base/proto/errors.ts";
import { LeaseLeasesResponse, LeaseService, LeaseTimeToLiveResponse } from "../../../base/proto/gen/etcdserverpb.ts";
import type { ServiceBuilder } from "../service-builder.ts";
import { fillHeader, headerAt } from "./header.ts";

function isLeaseNotFound(error: unknown): boolean {
  return error instanceof EtcdError && error.reason === "LeaseNotFound";
}

export function addLease(builder: ServiceBuilder): void {
  const { server } = builder;
  builder.unary(LeaseService.LeaseGrant, async (request, context) =>
    fillHeader(server, await server.leases.grant(request, context)),
  );
  builder.unary(LeaseService.LeaseRevoke, async (request, context) =>
    fillHeader(server, await server.leases.revoke(request, context)),
  );
  builder.unary(LeaseService.LeaseTimeToLive, async (request, context) => {
    try {
      return fillHeader(server, await server.leases.timeToLive(request, context));
    } catch (error) {
      if (!isLeaseNotFound(error)) throw error;
      return fillHeader(server, LeaseTimeToLiveResponse.create({ ID: request.ID, TTL: -1 }));
    }
  });
  builder.unary(LeaseService.LeaseLeases, async (_request, context) => {
    try {
      return fillHeader(server, await server.leases.list(context));
    } catch (error) {
      if (!isLeaseNotFound(error)) throw error;
      return fillHeader(server, LeaseLeasesResponse.create());
    }
  });
  builder.bidirectional(LeaseService.LeaseKeepAlive, async (stream, context) => {
    for await (const request of stream.requests) {
      // take the header before the renewal: a client must not see a lease renewed at a revision that revoked it
      const header = headerAt(server, server.revision());
      let ttl: number;
      try {
        ttl = await server.leases.renew(request.ID, context);
      } catch (error) {
        if (!isLeaseNotFound(error)) throw error;
        ttl = 0;
      }
      await stream.send({ header, ID: request.ID, TTL: ttl });
    }
  });
}
