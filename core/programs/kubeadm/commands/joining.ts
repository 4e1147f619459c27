/** What the phases of `kubeadm join` share: the node's settings, and its access to the cluster. */
import type { Access } from "../../../kubernetes/client/kubeconfig.ts";
import { at, type JsonMap, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { Api } from "../cluster/api.ts";
import { downloadCluster } from "../cluster/configuration.ts";
import { clusterIn, discover, partsOfToken } from "../cluster/tokens.ts";
import { durationMs, type NodeConfiguration, type Plan } from "../configuration.ts";
import { ADMIN_CONFIG } from "../files/certificates.ts";
import { KubeadmError, type KubeadmHost, wrapped } from "../host.ts";
import { documentsOf, given, nodeOf } from "../read-configuration.ts";
import { adminAccess } from "./admin-access.ts";

/** Phases that run after admin.conf has been written, and need no token. */
const WITHOUT_DISCOVERY =
  /^(control-plane-(join|prepare\/control-plane)|etcd-join|kubelet-wait-bootstrap|wait-control-plane)/;
const ADDS_MEMBER = /^(control-plane-join(\/etcd)?|etcd-join)$/;

/** The state of a joining node, loaded on first use. */
export class Joining {
  readonly node: NodeConfiguration;
  readonly isControlPlane: boolean;
  readonly skipPhases: readonly string[];
  readonly dryRun: boolean;
  readonly admin: string | Access;
  private readonly find: () => Promise<Access>;
  private found: Promise<Access> | undefined;
  private planned: Promise<Plan> | undefined;

  constructor(
    readonly machine: KubeadmHost,
    flags: FlagSet,
    phase = "",
  ) {
    const document = documentsOf(machine, flags)["JoinConfiguration"];
    this.node = nodeOf(machine, flags, document);
    this.isControlPlane = flags.bool("control-plane") || at(document, "controlPlane") !== undefined;
    this.skipPhases = listAt(document, "skipPhases").map(String);
    this.dryRun = at(document, "dryRun") === true;
    const isDiscoveryGiven =
      flags.args.length > 0 ||
      [...flags.names()].some((name) => /discovery|token/.test(name) && flags.changed(name)) ||
      at(document, "discovery") !== undefined;
    const admin =
      WITHOUT_DISCOVERY.test(phase) && !isDiscoveryGiven
        ? adminAccess(machine, this.node, ADDS_MEMBER.test(phase))
        : undefined;
    this.admin = admin ?? ADMIN_CONFIG;
    this.find =
      admin === undefined
        ? discoveryOf(machine, flags, document, durationMs(this.node.timeouts.discovery))
        : async () => admin;
  }

  /** The cluster's address and CA, with the bootstrap token. */
  access(): Promise<Access> {
    return (this.found ??= wrapped("couldn't validate the identity of the API Server", this.find()));
  }

  plan(): Promise<Plan> {
    const { machine, node } = this;
    return (this.planned ??= this.ask(undefined, async (api) => ({
      cluster: await wrapped(
        "unable to fetch the kubeadm-config ConfigMap",
        downloadCluster(machine, api, "preflight"),
      ),
      node,
      ...machine.releases,
    })));
  }

  /** @param kubeconfig undefined to use the token */
  async ask<T>(kubeconfig: string | Access | undefined, work: (api: Api) => Promise<T>): Promise<T> {
    return Api.with(
      this.machine,
      kubeconfig ?? (await this.access()),
      durationMs(this.node.timeouts.kubernetesAPICall),
      work,
    );
  }
}

/** @throws KubeadmError if the discovery options are incomplete */
function discoveryOf(
  machine: KubeadmHost,
  flags: FlagSet,
  document: JsonMap | undefined,
  timeoutMs: number,
): () => Promise<Access> {
  const output = at(document, "discovery.bootstrapToken");
  const endpoint = flags.args[0] ?? textAt(output, "apiServerEndpoint");
  const token = given(flags, "discovery-token") ?? given(flags, "token") ?? textAt(output, "token");
  const ownToken =
    given(flags, "tls-bootstrap-token") ??
    (textAt(document, "discovery.tlsBootstrapToken") || (given(flags, "token") ?? token));
  const file = given(flags, "discovery-file") ?? textAt(document, "discovery.file.kubeConfigPath");
  if (file !== "") return async () => ({ ...clusterIn(machine.read(file)), token: ownToken });
  if (token === "") throw new KubeadmError('discovery: Invalid value: "": bootstrapToken or file must be set');
  partsOfToken(token);
  if (!/^[^:/]+:\d+$/.test(endpoint))
    throw new KubeadmError(
      `discovery.bootstrapToken.apiServerEndpoint: Invalid value: "${endpoint}": address ${endpoint}: ${endpoint.includes("/") ? "too many colons" : "missing port"} in address`,
    );
  const pins = [...flags.strings("discovery-token-ca-cert-hash"), ...listAt(output, "caCertHashes").map(String)];
  if (
    pins.length === 0 &&
    !flags.bool("discovery-token-unsafe-skip-ca-verification") &&
    at(output, "unsafeSkipCAVerification") !== true
  )
    throw new KubeadmError(
      'discovery.bootstrapToken: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
  return async () => {
    const odd = pins.find((pin) => !/^sha256:[0-9a-f]{64}$/i.test(pin));
    if (odd !== undefined)
      throw new KubeadmError(
        `invalid discovery token CA certificate hash: invalid hash "${odd}", expected "sha256:" and a 32 byte SHA-256 hash`,
      );
    return { ...(await discover(machine, endpoint, token, pins, timeoutMs)), token: ownToken };
  };
}
