/** The identity headers that peers exchange, and the compatibility checks on them (rafthttp/util.go, http.go). */
import type { IncomingHttpHeaders } from "node:http";
import { idHex } from "../../base/proto/id-hex.ts";

export const INCOMPATIBLE_VERSION = "incompatible version";
export const CLUSTER_ID_MISMATCH = "cluster ID mismatch";
/** Not etcd's: the latency that a link fault adds to the response to a probe. Only the responder knows that fault. */
export const LATENCY_HEADER = "x-lab-latency-ms";

export interface PeerIdentity {
  readonly localId: bigint;
  readonly clusterId: bigint;
  readonly version: string;
  readonly minClusterVersion: string;
  localUrls(): readonly string[];
}

/** As Go's ParseUint of base 16: no sign, no prefix, at most 64 bits. */
export function parseHexId(text: string): bigint | undefined {
  return /^[0-9a-fA-F]+$/.test(text) && text.replace(/^0+/, "").length <= 16 ? BigInt(`0x${text}`) : undefined;
}

export function requestHeaders(identity: PeerIdentity): Record<string, string> {
  const headers: Record<string, string> = {
    "X-Server-From": idHex(identity.localId),
    "X-Server-Version": identity.version,
    "X-Min-Cluster-Version": identity.minClusterVersion,
    "X-Etcd-Cluster-ID": idHex(identity.clusterId),
  };
  const urls = identity.localUrls();
  if (urls.length > 0) headers["X-PeerURLs"] = urls.join(",");
  return headers;
}

export function header(headers: IncomingHttpHeaders, name: string): string | undefined {
  const value = headers[name];
  return Array.isArray(value) ? value[0] : value;
}

export function senderOf(headers: IncomingHttpHeaders): bigint | undefined {
  return parseHexId(header(headers, "x-server-from") ?? "");
}

export function urlsOf(headers: IncomingHttpHeaders): string[] {
  const urls = header(headers, "x-peerurls");
  return urls ? urls.split(",") : [];
}

/** Major and minor as one number. A missing version means 2.0, which sent none; a malformed one gives undefined. */
export function majorMinor(version: string | undefined): number | undefined {
  if (!version) return 2_000_000;
  const match = /^(\d{1,6})\.(\d{1,6})\.\d+/.exec(version);
  return match ? Number(match[1]) * 1_000_000 + Number(match[2]) : undefined;
}

/** @returns the body of the 412 response, or undefined if compatible. The version is checked before the cluster ID. */
export function incompatibility(headers: IncomingHttpHeaders, identity: PeerIdentity): string | undefined {
  const server = majorMinor(header(headers, "x-server-version"));
  const minimum = majorMinor(header(headers, "x-min-cluster-version"));
  const localMinimum = majorMinor(identity.minClusterVersion) ?? 0;
  const local = majorMinor(identity.version) ?? 0;
  if (server === undefined || minimum === undefined || server < localMinimum || minimum > local)
    return INCOMPATIBLE_VERSION;
  return header(headers, "x-etcd-cluster-id") === idHex(identity.clusterId) ? undefined : CLUSTER_ID_MISMATCH;
}

/** Streams exist since 2.1. */
export function supportsStreams(version: string | undefined): boolean {
  return (majorMinor(version) ?? 0) >= 2_000_001;
}
