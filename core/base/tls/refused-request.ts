/** An HTTP request that fails with a connection error without opening a connection. */
import type { ClientRequest } from "node:http";
import { Duplex } from "node:stream";
import { request } from "../platform/confinement/http.ts";

export function refusedRequest(error: Error): ClientRequest {
  return request({
    createConnection: () => new Duplex({ read: () => undefined, write: (_chunk, _encoding, done) => done(error) }),
  });
}
