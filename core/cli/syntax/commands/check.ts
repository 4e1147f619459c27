/** `quorum-lab check`. */
import type { CommandDefinition } from "../definition.ts";
import { file, FINDING_OPTIONS, json } from "./common.ts";

/** The connection flags of etcdctl, each of which has a variable. */
export const ETCDCTL_OPTIONS = {
  cacert: file("the CA of the members' certificates"),
  cert: file("the client certificate"),
  key: file("the client certificate's key"),
  user: { value: "NAME[:PASSWORD]", help: "without a password, it is read from standard input" },
  password: { value: "PASSWORD", help: "the password of --user" },
  "dial-timeout": { value: "DURATION", help: "the time limit of connecting (default 2s)" },
  "command-timeout": { value: "DURATION", help: "the time limit of a request (default 5s)" },
  "insecure-skip-tls-verify": { goBoolean: true, help: "do not verify the members' certificates" },
  "insecure-transport": { goBoolean: true, help: "with =false, use TLS for endpoints without a scheme" },
} as const;

export const check: CommandDefinition = {
  name: "check",
  synopsis: "--endpoints URLS",
  summary: "Check a running etcd cluster, without changing its data",
  description: `The first line is the verdict. Exits with 0, with 1 if there are errors, and with 2 for wrong usage.
The options from --cacert on are those of etcdctl, and can also be set as ETCDCTL_CACERT and so on.`,
  // The error does not quote the operand, because it may be a password.
  operands: {
    min: 0,
    max: 0,
    expected: "only options; for a cluster, use --endpoints URLS; for a backup, use quorum-lab backup check FILE",
  },
  options: {
    endpoints: {
      value: "URLS",
      multiple: true,
      help: "client URLs, separated by commas. Required: ETCDCTL_ENDPOINTS is not used",
    },
    cluster: { help: "also contact the client URLs that the members advertise" },
    "metrics-urls": {
      value: "URLS",
      multiple: true,
      help: "where members serve /metrics, if not on their client ports; in any order",
    },
    "hash-kv": { help: "also compare hashes of the members' keys; each member reads its whole database" },
    json,
    ...FINDING_OPTIONS,
    ...ETCDCTL_OPTIONS,
  },
  examples: [
    "check --endpoints http://127.0.0.1:2379 --cluster",
    "check --endpoints https://127.0.0.1:2379 \\\n    --cacert ca.crt --cert client.crt --key client.key",
  ],
};
