/** kubeadm's etcd operations: checking health, adding a member as a learner and promoting it, and removing a member. */
import { Client, connectWaitForReady } from "../../../etcd/client/index.ts";
import { StatusError } from "../../../base/proto/errors.ts";
import { ClusterService, MaintenanceService, type Member } from "../../../base/proto/gen/etcdserverpb.ts";
import { TlsDialer } from "../../../base/tls/tls-dial.ts";
import { noTls } from "../../../base/tls/tls-info.ts";
import { type ClusterConfiguration, durationMs, kubeadmHas, type Plan } from "../configuration.ts";
import { manifestOf, manifestPath } from "../files/manifests.ts";
import { patched } from "../files/patches.ts";
import { isFailure, KubeadmError, type KubeadmHost, wrapped } from "../host.ts";
import { type Api, SYSTEM } from "./api.ts";
import { hostTime } from "../../host-time.ts";
import { checkStored } from "./stored-endpoints.ts";

const ADVERTISED = "kubeadm.kubernetes.io/etcd.advertise-client-urls";
const CALL_MS = 5000;
const DEADLINE_EXCEEDED = 4;

async function ask<T>(
  machine: KubeadmHost,
  { certificatesDir }: ClusterConfiguration,
  urls: readonly string[],
  work: (client: Client) => Promise<T>,
): Promise<T> {
  const { io } = machine;
  const pki = `${certificatesDir}/etcd`;
  const files = {
    trustedCaFile: machine.located(`${pki}/ca.crt`),
    certFile: machine.located(`${pki}/healthcheck-client.crt`),
    keyFile: machine.located(`${pki}/healthcheck-client.key`),
  };
  const tls = new TlsDialer({ ...noTls, ...files }, ["h2"], undefined, () => hostTime(io));
  const channel = connectWaitForReady(urls, { addressBook: io.addressBook, dialTimeoutMs: CALL_MS, tls });
  try {
    return await work(new Client(channel));
  } catch (error) {
    throw error instanceof StatusError && error.code === DEADLINE_EXCEEDED
      ? new KubeadmError("context deadline exceeded", { cause: error })
      : error;
  } finally {
    channel.close();
  }
}

const within = ({ io }: KubeadmHost): { timeoutMs: number; signal: AbortSignal } => ({
  timeoutMs: CALL_MS,
  signal: io.signal,
});

/** The etcd members on the control-plane nodes. */
export class StackedEtcd {
  private constructor(
    private readonly machine: KubeadmHost,
    private readonly plan: Plan,
    private readonly urls: readonly string[],
  ) {}

  /** Finds the members from the annotations of their pods. */
  static async find(machine: KubeadmHost, api: Api, plan: Plan): Promise<StackedEtcd> {
    const urls = await machine.until(durationMs(plan.node.timeouts.kubernetesAPICall), async () => {
      const pods = await api.list("Pod", SYSTEM, "labelSelector=component%3Detcd,tier%3Dcontrol-plane");
      if (pods.length === 0) throw new KubeadmError("could not retrieve the list of etcd endpoints");
      return pods.flatMap(({ metadata }) => metadata.annotations?.[ADVERTISED] ?? []);
    });
    checkStored(machine, urls);
    return new StackedEtcd(machine, plan, urls);
  }

  /** Checks that a majority of the voting members responds; in older releases, every voting member. */
  async check(): Promise<void> {
    const { machine, plan } = this;
    const urls = (await this.members()).flatMap((one) => (one.isLearner ? [] : one.clientURLs));
    const byQuorum = kubeadmHas(plan, "etcdCheckByQuorum");
    let tolerated = byQuorum ? Math.floor((urls.length - 1) / 2) : 0;
    for (const url of urls) {
      const failure = byQuorum
        ? `the status of member ${url} is not available`
        : `failed to dial endpoint ${url} with maintenance client`;
      await wrapped(
        `etcd cluster is not healthy: ${failure}`,
        ask(machine, plan.cluster, [url], (client) => client.call(MaintenanceService.Status, {}, within(machine))),
      ).catch((error: unknown) => {
        if (!isFailure(error) || tolerated-- === 0) throw error;
      });
    }
  }

  async join(): Promise<void> {
    const { machine, plan } = this;
    const patience = durationMs(plan.node.timeouts.etcdAPICall);
    const members = await machine.until(patience, async () => {
      const known = await this.members();
      if (known.some((one) => this.isOwn(one))) return known;
      return (
        await this.ask((client) =>
          client.call(ClusterService.MemberAdd, { peerURLs: [this.peerUrl], isLearner: true }, within(machine)),
        )
      ).members;
    });
    machine.say("[etcd] Announced new etcd member joining to the existing etcd cluster");
    machine.say('[etcd] Creating static Pod manifest for "etcd"');
    machine.makeDirectory(plan.cluster.etcd.local!.dataDir, 0o700);
    const named = members.map(
      (one) => `${this.isOwn(one) ? plan.node.name : one.name || one.ID.toString(16)}=${one.peerURLs[0]!}`,
    );
    machine.write(
      manifestPath("etcd"),
      patched(machine, plan.node.patches, "etcd", manifestOf("etcd", plan, named)),
      0o600,
    );
    await machine.until(patience, async () => {
      const own = (await this.members()).find((one) => this.isOwn(one));
      if (own === undefined) throw new KubeadmError("no member id found for peer URL");
      // a member has no name until it has started
      if (own.isLearner && own.name === "" && kubeadmHas(plan, "waitsForLearnerStart"))
        throw new KubeadmError(`the etcd member ${own.ID.toString(16)} is not started`);
      if (own.isLearner)
        await this.ask((client) => client.call(ClusterService.MemberPromote, { ID: own.ID }, within(machine)));
    });
    machine.say("[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s");
    await machine.until(patience, () => this.check());
  }

  /** The last member is not removed; it disappears with its data. */
  async leave(): Promise<void> {
    await this.machine.until(durationMs(this.plan.node.timeouts.etcdAPICall), async () => {
      const members = await this.members();
      const own = members.find((one) => this.isOwn(one));
      if (own !== undefined && members.length > 1)
        await this.ask((client) => client.call(ClusterService.MemberRemove, { ID: own.ID }, within(this.machine)));
    });
  }

  private get peerUrl(): string {
    return `https://${this.plan.node.address}:2380`;
  }

  /**
   * kubeadm compares peer URLs as text. The only exception is a URL with an address that this host had before its lab
   * moved.
   */
  private isOwn({ peerURLs: [url = ""] }: Member): boolean {
    if (url === this.peerUrl) return true;
    const [, host, port] = /^https:\/\/(127\.[\d.]+):(\d+)$/.exec(url) ?? [];
    // every host resolves this one to itself
    if (host === undefined || url === "https://127.0.0.1:2380") return false;
    const { addressBook } = this.machine.io;
    const [theirs, own] = [
      addressBook.resolve({ host, port: Number(port) }),
      addressBook.resolve({ host: this.plan.node.address, port: 2380 }),
    ];
    return theirs.host === own.host && theirs.port === own.port;
  }

  private async members(): Promise<readonly Member[]> {
    const { members } = await this.ask((client) => client.memberList({ linearizable: true }, within(this.machine)));
    for (const { clientURLs, peerURLs } of members) checkStored(this.machine, [...clientURLs, ...peerURLs]);
    return members;
  }

  /** Sends a request to the other members, if any, because the local one may be a learner or be leaving. */
  private ask<T>(work: (client: Client) => Promise<T>): Promise<T> {
    const others = this.urls.filter((url) => url !== `https://${this.plan.node.address}:2379`);
    return ask(this.machine, this.plan.cluster, others.length > 0 ? others : this.urls, work);
  }
}
