/** Rules on the configuration of etcd and the API server: what was read, and flags that are unsafe. */
import { plural } from "../../../../base/text/numbers.ts";
import { GIB, notChecked, type Result } from "../../../findings/index.ts";
import { isTrue, type Settings } from "../../../configuration/index.ts";
import { CONFIG } from "../../advice.ts";
import type { CheckContext } from "../context.ts";

const QUOTA_MAX = 8 * GIB;
const HEARTBEATS_MIN = 5;
const LOOPBACK = /^\w+:\/\/(localhost|127(\.\d+){3}|\[::1\])(:|$)/;

interface Unsafe {
  readonly problem: string;
  /** who advises against it */
  readonly reference: string;
  readonly fix: string;
}

export function configFiles({ backup, config }: CheckContext): Result | undefined {
  if (config === undefined) return undefined;
  const { used, problems } = config;
  const source = backup.worded(CONFIG);
  const fix = backup.worded({
    cli: "Pass readable manifests, units or certificates, such as: --config /etc/kubernetes/manifests /etc/kubernetes/pki",
    ui: "Choose readable manifests, units or certificates, such as a copy of /etc/kubernetes.",
  });
  if (problems.length > 0)
    return {
      status: "warning",
      message: `${plural(problems.length, "file")} of the configuration could not be read in full, so other rules may lack flags.`,
      evidence: problems,
      fix,
    };
  if (used.length === 0)
    return {
      status: "warning",
      message: `Nothing in ${source} configures etcd or the API server, or is a certificate.`,
      fix,
    };
  return { status: "passed", message: `Read ${plural(used.length, "file")} of ${source}.`, evidence: used };
}

export function flags({ settings, backup }: CheckContext): Result {
  const known = settings.filter((one) => !one.flags.has("config-file"));
  const etcds = known.filter(({ program }) => program === "etcd");
  const etcdCompacts = etcds.some((one) => /^[^-]*[1-9]/.test(one.flags.get("auto-compaction-retention") ?? ""));
  const found = known.flatMap((one) => {
    const unsafe =
      one.program === "etcd"
        ? [
            ...dataFlags(one),
            ...tlsFlags(one, "", backup.database.metadata.authEnabled),
            ...tlsFlags(one, "peer-", false),
          ]
        : apiServerFlags(one, etcdCompacts);
    return unsafe.map((flag) => ({ ...flag, source: one.source }));
  });
  if (found.length === 0) {
    const file = settings.find((one) => one.flags.has("config-file"))?.flags.get("config-file");
    if (etcds.length === 0)
      return notChecked(
        "Flags",
        `${backup.worded(CONFIG)} with ${file ?? "etcd's manifest, unit or configuration file"}`,
      );
    const others = new Set(known.map(({ source }) => source)).size - 1;
    return {
      status: "passed",
      message: `No unsafe flag in ${etcds[0]!.source}${others > 0 ? ` and ${others} more` : ""}.`,
    };
  }
  const distinct = (field: keyof Unsafe): string[] => [...new Set(found.map((one) => one[field]))];
  const problems = distinct("problem");
  return {
    status: "warning",
    message: `The configuration has ${plural(problems.length, "unsafe setting")}.`,
    evidence: problems.map((problem) => {
      const sources = found.filter((one) => one.problem === problem).map(({ source }) => source);
      return `${problem} (${sources.join(", ")})`;
    }),
    threshold: distinct("reference").join("; "),
    fix: `On one host at a time: ${distinct("fix").join("; ")}`,
  };
}

function dataFlags({ flags: set }: Settings): Unsafe[] {
  const unsafe: Unsafe[] = [];
  const add = (problem: string, fix: string): void =>
    void unsafe.push({ problem, fix, reference: "etcd's documentation" });
  if (isTrue(set.get("unsafe-no-fsync")))
    add("--unsafe-no-fsync loses acknowledged writes in a power failure", "remove --unsafe-no-fsync");
  if (isTrue(set.get("force-new-cluster")))
    add("--force-new-cluster removes all other members at every start", "remove --force-new-cluster");
  if (/^(0|f|false)$/i.test(set.get("strict-reconfig-check") ?? ""))
    add("--strict-reconfig-check=false allows member changes that lose the quorum", "remove --strict-reconfig-check");
  const quota = Number(set.get("quota-backend-bytes"));
  if (quota < 0 || quota > QUOTA_MAX)
    add(
      `--quota-backend-bytes=${quota} allows more than the suggested maximum of 8 GiB`,
      `set --quota-backend-bytes=${QUOTA_MAX}`,
    );
  const [heartbeat, election] = [
    Number(set.get("heartbeat-interval") ?? 100),
    Number(set.get("election-timeout") ?? 1000),
  ];
  if (election < HEARTBEATS_MIN * heartbeat)
    add(
      `--election-timeout=${election} is less than ${HEARTBEATS_MIN} heartbeats, so etcd refuses to start`,
      `set --election-timeout=${10 * heartbeat}`,
    );
  return unsafe;
}

/** A missing flag counts only beside the URLs that it protects; otherwise another file may set it. */
function tlsFlags({ flags: set }: Settings, prefix: "" | "peer-", hasPasswords: boolean): Unsafe[] {
  const side = prefix === "" ? "client" : "peer";
  const reference = "CIS Kubernetes Benchmark 2.1 to 2.6";
  const exposed = (set.get(`listen-${side}-urls`) ?? "")
    .split(",")
    .map((url) => url.trim())
    .filter((url) => !LOOPBACK.test(url));
  const certificate = `--${prefix}cert-file and --${prefix}key-file`;
  if (exposed.some((url) => url.startsWith("http://")))
    return [
      {
        problem: `--listen-${side}-urls accepts connections from the network without TLS`,
        fix: `use https in --listen-${side}-urls, with ${certificate}`,
        reference,
      },
    ];
  if (isTrue(set.get(`${prefix}auto-tls`)))
    return [
      {
        problem: `--${prefix}auto-tls encrypts, but authenticates nobody`,
        fix: `replace --${prefix}auto-tls with ${certificate}`,
        reference,
      },
    ];
  // A trusted CA makes etcd require certificates too.
  const verifies = isTrue(set.get(`${prefix}client-cert-auth`)) || (set.get(`${prefix}trusted-ca-file`) ?? "") !== "";
  if (verifies || hasPasswords || !exposed.some((url) => url.startsWith("https://"))) return [];
  return [
    {
      problem: `without --${prefix}client-cert-auth, anyone on the network is accepted as a ${side}`,
      fix: `set --${prefix}client-cert-auth=true and --${prefix}trusted-ca-file`,
      reference,
    },
  ];
}

function apiServerFlags({ flags: set }: Settings, etcdCompacts: boolean): Unsafe[] {
  if (etcdCompacts || !/^(0+[a-z]*)+$/.test(set.get("etcd-compaction-interval") ?? "")) return [];
  return [
    {
      problem: "--etcd-compaction-interval=0 lets the history grow until the quota is reached",
      fix: "remove the API server's --etcd-compaction-interval",
      reference: "kube-apiserver's reference",
    },
  ];
}
