/** The flags that several programs have. Notation: row.ts. */
import { harmless, notice, type Row } from "./row.ts";

export const TLS = "it accepts TLS 1.2 and later, with the ciphers of Node.js";

/** All four programs. */
export const COMMON: readonly Row[] = [
  harmless(
    "it tunes how the log is buffered",
    `--log-flush-frequency=5s --log-json-info-buffer-size --log-json-split-stream=false --log-text-info-buffer-size
    --log-text-split-stream=false`,
  ),
  notice("the log is always text, and has no levels for single files", `--logging-format=text --vmodule`),
  notice("the lab has one fixed set of features", `--feature-gates`),
  notice(TLS, `--tls-cipher-suites --tls-min-version=VersionTLS12`),
  notice("it serves no Go profiles", `--contention-profiling=false`),
];

/** The API server, the controller manager and the scheduler. */
export const SERVERS: readonly Row[] = [
  ...COMMON,
  harmless(
    "it tunes connections for a load that a lab does not have",
    `--disable-http2-serving=false --http2-max-streams-per-connection=0 --permit-address-sharing=false`,
  ),
  notice("two processes cannot listen on one port", `--permit-port-sharing=false`),
  notice("it serves no Go profiles", `--profiling=false`),
  notice("the lab has one fixed set of features", `--emulated-version --min-compatibility-version`),
  notice(TLS, `--tls-curve-preferences`),
  notice(
    "its metrics cannot be configured",
    `--allow-metric-labels --allow-metric-labels-manifest --disabled-metrics --show-hidden-metrics-for-version`,
  ),
];
