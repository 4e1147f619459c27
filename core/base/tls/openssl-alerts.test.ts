import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { connect } from "node:tls";
import { expect, it } from "vitest";
import { plainAlert } from "./alert.ts";
import { dialErrorText } from "./dial-errors.ts";
import { opensslAlert } from "./openssl-alerts.ts";

/** An error as Electron reports it. */
const boringSsl = (reason: string, tail = ""): NodeJS.ErrnoException =>
  Object.assign(
    new Error(
      `write EPROTO 401665:error:1000045c:SSL routines:OPENSSL_internal:${reason}:../../third_party/boringssl/src/ssl/tls_record.cc:486:${tail}\n`,
    ),
    {
      code: "EPROTO",
    },
  );

it.each([10, 20, 22, 40, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 70, 71, 80, 86, 109, 116, 120])(
  "alert %i has the code and name that OpenSSL gives it",
  async (number) => {
    const server = createServer((socket) =>
      socket.on("error", () => undefined).once("data", () => socket.end(plainAlert(number))),
    );
    await once(server.listen(0, "127.0.0.1"), "listening");
    const [error] = (await once(
      connect({ host: "127.0.0.1", port: (server.address() as AddressInfo).port }),
      "error",
    )) as [Error];
    server.close();
    // OpenSSL 3.2 renamed the prefix
    expect(error.message.replace("ssl/tls alert", "sslv3 alert")).toContain(`:${opensslAlert(error)!.line}:`);
  },
);

it("BoringSSL's errors get the names of OpenSSL and of Go", () => {
  expect(opensslAlert(boringSsl("TLSV1_ALERT_CERTIFICATE_REQUIRED", "SSL alert number 116"))).toEqual({
    name: "certificate required",
    line: "error:0A00045C:SSL routines:ssl3_read_bytes:tlsv13 alert certificate required",
  });
  expect(dialErrorText(boringSsl("TLSV1_ALERT_UNKNOWN_CA", "SSL alert number 48"), "m1:2379")).toBe(
    "remote error: tls: unknown certificate authority",
  );
  expect(dialErrorText(boringSsl("WRONG_VERSION_NUMBER"), "m1:2379")).toBe(
    "http: server gave HTTP response to HTTPS client",
  );
  expect(opensslAlert(boringSsl("WRONG_VERSION_NUMBER"))).toBeUndefined();
});
