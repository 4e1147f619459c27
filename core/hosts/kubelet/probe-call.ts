/** Performs a kubelet probe from a host: an HTTP request without certificate verification, or a TCP connection. */
import type { Agent } from "node:http";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { kubernetesMinor } from "../../base/platform/kubernetes-versions.ts";
import type { ProbeResult } from "./prober.ts";
import type { Probe } from "./static-pod.ts";
import { dialErrorText } from "../../base/tls/dial-errors.ts";
import { connect, type Destination, destination } from "../../base/platform/confinement/sockets.ts";
import { PlainAgent, request as httpRequest, SecureAgent } from "../../base/platform/confinement/http.ts";

const BODY_CHARS_MAX = 1024;
/**
 * The real kubelet reconnects for each probe. Here all hosts share one computer, where the new connections would be
 * most of an idle lab's load. Each address book has its own connections, so that no lab gets those of another lab.
 */
const kept = new WeakMap<AddressBook, Readonly<Record<"plain" | "secure", Agent>>>();

function agentOf(book: AddressBook, isSecure: boolean): Agent {
  const agents = kept.get(book) ?? {
    plain: new PlainAgent({ keepAlive: true }),
    secure: new SecureAgent({ keepAlive: true, rejectUnauthorized: false }),
  };
  kept.set(book, agents);
  return isSecure ? agents.secure : agents.plain;
}

/** The target of a probe. */
type Target = Pick<Probe, "way" | "scheme" | "host" | "port" | "path">;

export function probeFrom(
  book: AddressBook,
  release: string,
): (probe: Target, timeoutMs: number) => Promise<ProbeResult> {
  return (probe, timeoutMs) => {
    const at = destination(book, { host: probe.host, port: probe.port });
    if (probe.way === "http") return httpProbe(probe, at, timeoutMs, `kube-probe/1.${kubernetesMinor(release)}`);
    if (probe.way === "tcp") return tcpProbe(probe, at, timeoutMs);
    // exec and gRPC probes always succeed: the lab's images do not use them.
    return Promise.resolve({ ok: true, output: "" });
  };
}

/** Any status from 200 to 399 is a success (pkg/probe/http). */
function httpProbe(probe: Target, at: Destination, timeoutMs: number, userAgent: string): Promise<ProbeResult> {
  const url = `${probe.scheme.toLowerCase()}://${probe.host}:${probe.port}${probe.path}`;
  const options = {
    ...at,
    agent: agentOf(at.book, probe.scheme === "HTTPS"),
    path: probe.path,
    timeout: timeoutMs,
    headers: { host: `${probe.host}:${probe.port}`, "user-agent": userAgent },
  };
  return new Promise((resolve) => {
    const fail = (why: string): void => resolve({ ok: false, output: `Get ${JSON.stringify(url)}: ${why}` });
    const request = httpRequest(options).end();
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

function tcpProbe(probe: Target, at: Destination, timeoutMs: number): Promise<ProbeResult> {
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
