/** The `tls` check: etcd's client or peer listeners use only TLS, and optionally require a certificate. */
import * as v from "valibot";
import { certificatesIn } from "../../../base/tls/chain-problem.ts";
import { sectionOf } from "../../../hosts/host-access.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { REJECTED } from "../curl.ts";
import { boolean } from "../fields.ts";
import { type ArgsOf, polledKind } from "../kind.ts";
import { isPlaintext, listenUrls, type Side } from "../listeners.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, list, unreachable, type Verdict } from "../verdict.ts";

type Args = ArgsOf<typeof kind>;

async function inspect(
  host: string,
  side: Side,
  args: Args,
  inspector: ClusterInspector,
): Promise<Verdict | undefined> {
  const settings = inspector.settings(host);
  if (settings === undefined) return unreachable([host]);
  for (const url of listenUrls(settings, side)) {
    if (isPlaintext(url)) return bad(`etcd on ${host} listens for ${side}s without TLS at ${url}`);
    if (!args.mutual || !url.startsWith("https://")) continue;
    const { status } = await inspector.run(
      host,
      `curl --silent --insecure --max-time 5 'https://${URL.parse(url)?.host ?? ""}/version'`,
    );
    if (status === 0) return bad(`etcd on ${host} accepts ${side}s without a certificate at ${url}`);
    if (!REJECTED.includes(status)) return bad(`etcd on ${host} does not respond at ${url}`);
  }
  const cas = args["one-ca"] ? trustedCas(host, side, settings, inspector) : 1;
  return cas === 1 ? undefined : bad(`etcd on ${host} trusts ${cas} CAs for ${side}s, but should trust only one`);
}

/** A renewed certificate of a CA has the same key, and does not count again. */
function trustedCas(
  host: string,
  side: Side,
  settings: ReadonlyMap<string, string>,
  inspector: ClusterInspector,
): number {
  const path =
    sectionOf(settings.get(`${side}-transport-security`))["trusted-ca-file"] ??
    settings.get(side === "peer" ? "peer-trusted-ca-file" : "trusted-ca-file");
  const certificates = path === undefined ? [] : certificatesIn(inspector.file(host, path));
  return new Set(certificates.map(({ publicKey }) => publicKey.export({ type: "spki", format: "pem" }))).size;
}

export const kind = polledKind({
  name: "tls",
  runs: "seldom",
  args: ({ hosts }) =>
    v.object({ hosts, peers: v.optional(boolean), mutual: v.optional(boolean), "one-ca": v.optional(boolean) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const [hosts, side] = [hostsIn(args.hosts, inspector), args.peers ? "peer" : "client"] as const;
    const output = args.mutual ? `rejects ${side}s without a certificate` : `listens for ${side}s only with TLS`;
    return all(
      await Promise.all(hosts.map((host) => inspect(host, side, args, inspector))),
      `etcd on ${list(hosts)} ${output}`,
    );
  },
});
