/** The text printed by `etcd --help` and after an invalid flag. */
import { flagTable } from "./flag-table.ts";

export const USAGE = `Usage:

  etcd [flags]
    Starts a member of an etcd cluster.

  etcd --version
    Prints the version.

  etcd -h | --help
    Prints this text.

  etcd --config-file FILE
    Reads all settings from a YAML file; other flags and environment variables are ignored.

  etcd gateway start
    Forwards TCP connections to the members of a cluster.

  etcd grpc-proxy start
    Proxies the client API of a cluster, caching reads and coalescing watches.
`;

export function helpText(): string {
  const sections = new Map<string, string[]>();
  for (const spec of flagTable.values()) {
    if (spec.section === "") continue;
    const lines = sections.get(spec.section) ?? [];
    lines.push(`  --${spec.name} '${spec.initial}'\n    ${spec.help}`);
    sections.set(spec.section, lines);
  }
  const order = [
    "Member",
    "Clustering",
    "Security",
    "Auth",
    "Discovery",
    "Logging",
    "Monitoring",
    "Tracing",
    "Checks and unsafe settings",
    "General",
  ];
  const body = order.map((title) => `${title}:\n${(sections.get(title) ?? []).join("\n")}`).join("\n\n");
  return `${USAGE}\n${body}\n\nEach flag can also be set with an environment variable, such as ETCD_DATA_DIR for --data-dir.\n`;
}
