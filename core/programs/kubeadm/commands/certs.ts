/**
 * `kubeadm certs` checks expiration and renews the control-plane certificates; `kubeadm kubeconfig` generates a user's
 * kubeconfig.
 */
import type { Command } from "../../cobra/command.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import { Api } from "../cluster/api.ts";
import { downloadCluster } from "../cluster/configuration.ts";
import { newCertificateKey } from "../cluster/shared-certificates.ts";
import { type ClusterConfiguration, clusterServer, DEFAULT_CLUSTER } from "../configuration.ts";
import { CERTIFICATES, kubeconfigFor } from "../files/certificates.ts";
import { certificateOf, type RenewableCertificate, renewalTargets, renew } from "../files/renewal.ts";
import { isFailure, KubeadmError, type KubeadmHost, wrapped } from "../host.ts";
import { documentsOf, given, planOf } from "../read-configuration.ts";
import { unsupported } from "../unsupported.ts";
import { columns, dateText, residual } from "./columns.ts";
import { CONFIG, flag, KUBECONFIG, plain } from "./phases.ts";

const FLAGS = [
  CONFIG,
  KUBECONFIG,
  flag.string("cert-dir", "the directory where certificates are stored", { default: DEFAULT_CLUSTER.certificatesDir }),
];

/** This is used for expired certificates, so the cluster may well be unreachable. */
async function clusterFor(
  machine: KubeadmHost,
  flags: FlagSet,
  who: string,
  quietly = false,
): Promise<ClusterConfiguration> {
  const output = planOf(machine, flags, documentsOf(machine, flags)).cluster;
  if (flags.changed("config")) return output;
  const speaker = quietly ? (Object.create(machine, { say: { value: () => undefined } }) as KubeadmHost) : machine;
  const found = await Api.with(machine, flags.string("kubeconfig"), 0, (api) =>
    downloadCluster(speaker, api, who),
  ).catch((error: unknown) => {
    if (!isFailure(error)) throw error;
    speaker.say(`[${who}] Error reading configuration from the Cluster. Falling back to default configuration`);
    return output;
  });
  speaker.say("");
  return { ...found, certificatesDir: given(flags, "cert-dir") ?? found.certificatesDir };
}

async function checkExpiration(machine: KubeadmHost, flags: FlagSet): Promise<void> {
  const format = flags.string("output");
  if (!["text", "json", "yaml"].includes(format)) throw unsupported(`--output ${format}`);
  const cluster = await clusterFor(machine, flags, "check-expiration", format !== "text");
  const now = machine.now();
  const rows = renewalTargets(cluster).map((held) => {
    const validTo = certificateOf(machine, held)?.validTo;
    const signer = CERTIFICATES.find(({ name }) => name === (held.authority || held.name))!;
    return {
      ...held,
      end: validTo === undefined ? undefined : Date.parse(validTo),
      external: !machine.has(`${cluster.certificatesDir}/${signer.file}.key`),
    };
  });
  const [leaves, authorities] = [
    rows.filter(({ authority }) => authority !== ""),
    rows.filter(({ authority }) => authority === ""),
  ];
  if (format !== "text") {
    const shown = ({ name, authority, end, external }: (typeof rows)[number]): object => ({
      name,
      expirationDate: end === undefined ? null : new Date(end).toISOString(),
      residualTime: end === undefined ? 0 : Math.trunc((end - now) / 1000),
      externallyManaged: external,
      ...(end === undefined && { missing: true }),
      ...(authority !== "" && { caName: authority }),
    });
    const all = {
      kind: "CertificateExpirationInfo",
      apiVersion: "output.kubeadm.k8s.io/v1alpha3",
      certificates: leaves.map(shown),
      certificateAuthorities: authorities.map(shown),
    };
    return machine.say(format === "json" ? JSON.stringify(all, null, 2) : yamlText(all).trimEnd());
  }
  const cells = ({ name, authority, end, external }: (typeof rows)[number]): string[] => {
    const issuer = authority === "" ? [] : [authority];
    return end === undefined
      ? [`!MISSING! ${name}`, "", "", ...issuer.map(() => ""), ""]
      : [name, dateText(end), residual(end - now), ...issuer, (external ? "yes" : "no").padEnd(8)];
  };
  machine.say(
    columns([
      ["CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"],
      ...leaves.map(cells),
    ]),
  );
  machine.io.stdout.write(
    columns([["CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME", "EXTERNALLY MANAGED"], ...authorities.map(cells)]),
  );
}

const renewable = (cluster: ClusterConfiguration): RenewableCertificate[] =>
  renewalTargets(cluster).filter(({ authority }) => authority !== "");

function renewal(name: string, short: string): Command {
  return plain(name, short, FLAGS, async (machine, flags) => {
    const cluster = await clusterFor(machine, flags, "renew");
    for (const held of renewable(cluster).filter((one) => name === "all" || one.name === name)) {
      const old = certificateOf(machine, held);
      if (old !== undefined)
        await wrapped(`failed to renew certificate ${held.name}`, renew(machine, cluster, held, old));
      machine.say(old === undefined ? `MISSING! ${held.title}` : `${held.title} renewed`);
    }
    if (name === "all")
      machine.say(
        "\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.",
      );
  });
}

export const certs: Command = {
  use: "certs",
  aliases: ["certificates"],
  short: "Inspect and renew the control-plane certificates",
  commands: [
    plain("certificate-key", "Generate a key for --certificate-key", [], (machine) => machine.say(newCertificateKey())),
    plain(
      "check-expiration",
      "Show when each certificate expires",
      [...FLAGS, flag.string("output", "text, json or yaml", { shorthand: "o", default: "text" })],
      checkExpiration,
    ),
    {
      use: "renew",
      short: "Renew certificates",
      commands: [
        renewal("all", "Renew all certificates"),
        ...renewable(DEFAULT_CLUSTER).map(({ name, title }) => renewal(name, `Renew the ${title}`)),
      ],
    },
  ],
};

const USER_FLAGS = [
  CONFIG,
  flag.string("client-name", "the name of the user (the certificate's CN)"),
  flag.strings("org", "the user's groups (the certificate's O)"),
  {
    name: "validity-period",
    kind: "duration",
    default: "8760h",
    usage: "the validity period of the client certificate",
  } as const,
];

export const kubeconfig: Command = {
  use: "kubeconfig",
  short: "Generate kubeconfig files",
  commands: [
    plain("user", "Print a kubeconfig for an additional user", USER_FLAGS, async (machine, flags) => {
      if (!flags.changed("client-name")) throw new KubeadmError('required flag(s) "client-name" not set');
      const plan = planOf(machine, flags, documentsOf(machine, flags));
      const subject = { name: flags.string("client-name"), organizations: flags.strings("org") };
      machine.io.stdout.write(
        await kubeconfigFor(machine, plan, clusterServer(plan), subject, flags.durationMs("validity-period")),
      );
    }),
  ],
};
