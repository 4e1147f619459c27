/** Performs a kubelet probe from a host: an HTTP request without certificate verification, or a TCP connection. */
import { Agent as HttpAgent, get as getHttp } from "node:http";
import { Agent as HttpsAgent, get as getHttps } from "node:https";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { kubernetesMinor } from "../../base/platform/kubernetes-versions.ts";
import type { ProbeResult } from "./prober.ts";
import type { Probe } from "./static-pod.ts";
import { dialErrorText } from "../../base/tls/dial-errors.ts";
import { connect } from "../../base/platform/confinement/sockets.ts";

const BODY_CHARS_MAX = 1024;
/**
 * The real kubelet reconnects for each probe. Here all hosts share one computer, where the new connections would be
 * most of an idle lab's load.
 */
const kept = { plain: new HttpAgent({ keepAlive: true }), secure: new HttpsAgent({ keepAlive: true }) };

/** The target of a probe. */
type Target = Pick<Probe, "way" | "scheme" | "host" | "port" | "path">;

export function probeFrom(
  book: AddressBook,
  release: string,
): (probe: Target, timeoutMs: number) => Promise<ProbeResult> {
  return (probe, timeoutMs) => {
    const at = book.resolve({ host: probe.host, port: probe.port });
    if (probe.way === "http") return httpProbe(probe, at, timeoutMs, `kube-probe/1.${kubernetesMinor(release)}`);
    if (probe.way === "tcp") return tcpProbe(probe, at, timeoutMs);
    // exec and gRPC probes always succeed: the lab's images do not use them.
    return Promise.resolve({ ok: true, output: "" });
  };
}

/** Any status from 200 to 399 is a success (pkg/probe/http). */
function httpProbe(
  probe: Target,
  at: { readonly host: string; readonly port: number },
  timeoutMs: number,
  userAgent: string,
): Promise<ProbeResult> {
  const url = `${probe.scheme.toLowerCase()}://${probe.host}:${probe.port}${probe.path}`;
  const options = {
    host: at.host,
    port: at.port,
    path: probe.path,
    timeout: timeoutMs,
    headers: { host: `${probe.host}:${probe.port}`, "user-agent": userAgent },
  };
  return new Promise((resolve) => {
    const fail = (why: string): void => resolve({ ok: false, output: `Get ${JSON.stringify(url)}: ${why}` });
    const request =
      probe.scheme === "HTTPS"
        ? getHttps({ ...options, agent: kept.secure, rejectUnauthorized: false })
        : getHttp({ ...options, agent: kept.plain });
    request.on("response", (response) => {
      const code = response.statusCode ?? 0;
      let text = "";
      response.setEncoding("utf8");
      response.on("data", (part: string) => {
        if (text.length < BODY_CHARS_MAX) text += part;
      });
      response.on("end", () =>
        resolve(
          code >= 200 && code < 400
            ? { ok: true, output: text }
            : { ok: false, output: `HTTP probe failed with statuscode: ${code}` },
        ),
      );
      response.on("error", (error) => fail(error.message));
    });
    let isLate = false;
    request.on("timeout", () => {
      isLate = true;
      fail("context deadline exceeded (Client.Timeout exceeded while awaiting headers)");
      request.destroy();
    });
    request.on("error", (error: NodeJS.ErrnoException) => {
      // A reused connection may have closed in the meantime, which does not show whether a server is listening now.
      if (request.reusedSocket && !isLate) resolve(httpProbe(probe, at, timeoutMs, userAgent));
      else fail(dialErrorText(error, `${probe.host}:${probe.port}`));
    });
  });
}

function tcpProbe(
  probe: Target,
  at: { readonly host: string; readonly port: number },
  timeoutMs: number,
): Promise<ProbeResult> {
  return new Promise((resolve) => {
    const socket = connect(at);
    const finish = (answer: ProbeResult): void => {
      socket.destroy();
      resolve(answer);
    };
    socket.setTimeout(timeoutMs, () =>
      finish({ ok: false, output: `dial tcp ${probe.host}:${probe.port}: i/o timeout` }),
    );
    socket.on("connect", () => finish({ ok: true, output: "" }));
    socket.on("error", (error: NodeJS.ErrnoException) =>
      finish({ ok: false, output: dialErrorText(error, `${probe.host}:${probe.port}`) }),
    );
  });
}
