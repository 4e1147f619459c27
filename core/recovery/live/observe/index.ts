/** Observes all endpoints in parallel, in rounds: a sample, a read with the metrics, the data, and a final sample. */
import { StatusError } from "../../../base/proto/errors.ts";
import { certificatesIn } from "../../../base/tls/chain-problem.ts";
import { noTls, readTlsFile } from "../../../base/tls/tls-info.ts";
import type { User } from "../../../etcd/client/index.ts";
import { isUnavailable, type Unavailable } from "../../findings/index.ts";
import { isSameAddress } from "../addresses.ts";
import type { Answer, Etcdctl, Failure, KeyHash, Metrics, Observation, Sample } from "../observation.ts";
import { atOneIndex } from "../revisions.ts";
import { causeOf, failureOf, isEtcdError } from "./failure.ts";
import { hashesOf } from "./hashes.ts";
import { type ConnectionOptions, MemberClient, NEEDS_ROOT } from "./member-client.ts";
import { fetchMetricsAt } from "./metrics.ts";

export interface LiveOptions extends ConnectionOptions {
  readonly endpoints: readonly string[];
  /** also contact the client URLs that the members advertise */
  readonly cluster: boolean;
  readonly user: User | undefined;
  /** in any order, because metrics name their member */
  readonly metricsUrls: readonly string[];
  readonly hashKv: boolean;
  readonly etcdctl: Etcdctl;
}

/** A bound for a member list that is not etcd's. */
const DISCOVERED_MAX = 64;
/** How often the members are asked for their status, in the hope of a moment without a write. */
const POSITION_ROUNDS = 20;

/** @throws TlsError if the TLS files are unusable; the signal's reason */
export async function observe(options: LiveOptions): Promise<Observation> {
  const observer = new Observer(options);
  const close = (): void => observer.close();
  options.signal.throwIfAborted();
  options.signal.addEventListener("abort", close);
  try {
    return await observer.run();
  } finally {
    options.signal.removeEventListener("abort", close);
    close();
  }
}

/** Behind a load balancer, the metrics can be those of another member than the one that gave its status. */
async function metricsOf(
  client: MemberClient,
  { status }: Sample,
  given: ReadonlyMap<string, Metrics | Unavailable>,
): Promise<Metrics | Unavailable> {
  const isOwn = (one: Metrics | Unavailable): boolean => !isUnavailable(one) && one.memberId === status.memberId;
  const metrics = [...given.values()].find(isOwn) ?? (await client.metrics());
  return isUnavailable(metrics) || isOwn(metrics)
    ? metrics
    : { unavailable: "the endpoint served those of another member" };
}

class Observer {
  private readonly clients: MemberClient[] = [];
  /** the latest of each client that has not failed */
  private readonly samples = new Map<MemberClient, Sample>();
  private readonly failures = new Map<MemberClient, Failure>();
  private token: string | undefined;

  constructor(private readonly options: LiveOptions) {}

  async run(): Promise<Observation> {
    await this.contact([...new Set(this.options.endpoints)]);
    if (this.options.cluster) await this.discover();
    const given = await this.givenMetrics();
    const seen = await Promise.all(
      [...this.samples].map(async ([client, earlier]) => {
        const read = earlier.status.isLearner ? undefined : client.read();
        const [readError, metrics] = await Promise.all([read, metricsOf(client, earlier, given)]);
        return [client, { earlier, readError, metrics }] as const;
      }),
    );
    await this.recordPositions();
    const hashes = this.options.hashKv ? await this.hashes() : undefined;
    await this.sample([...this.samples.keys()]);
    const details = new Map(seen);
    return {
      atMs: Date.now(),
      etcdctl: this.options.etcdctl,
      metricsFailures: [...given].flatMap(([url, metrics]) => {
        if (isUnavailable(metrics)) return [{ url, cause: metrics.unavailable }];
        const isUsed = seen.some(([, details]) => details.earlier.status.memberId === metrics.memberId);
        return isUsed ? [] : [{ url, cause: `they are of the member ${metrics.memberId}, which was not checked` }];
      }),
      answers: this.clients.flatMap((client): Answer[] => {
        const sample = this.samples.get(client);
        if (sample === undefined) return [];
        const { endpoint, positions } = client;
        return [{ endpoint, ...sample, ...details.get(client)!, positions, hash: hashes?.get(client) }];
      }),
      failures: this.clients.flatMap((client) => {
        const failure = this.failures.get(client);
        return failure === undefined ? [] : [{ endpoint: client.endpoint, ...failure }];
      }),
      certificates: this.certificates(),
    };
  }

  close(): void {
    for (const client of this.clients) client.close();
  }

  /** It logs in only if a member demands it, because a login is the one call that goes through Raft. */
  private async contact(endpoints: readonly string[]): Promise<MemberClient[]> {
    const clients = endpoints.map((endpoint) => new MemberClient(endpoint, this.options));
    this.clients.push(...clients);
    await this.sample(clients);
    const refused = clients.filter((client) => this.failures.get(client)?.kind === "auth");
    const { user } = this.options;
    if (user === undefined || refused.length === 0) return clients;
    const failure = this.token === undefined ? await this.logIn(user) : undefined;
    for (const client of refused) {
      if (failure !== undefined) this.failures.set(client, failure);
      client.token = this.token;
    }
    if (failure === undefined) await this.sample(refused);
    return clients;
  }

  /**
   * At one member after the other, since one token is valid at all of them, and a learner accepts no login.
   * The password goes only to endpoints that the user named.
   */
  private async logIn(user: User): Promise<Failure | undefined> {
    let cause = "no endpoint in --endpoints answers";
    for (const client of this.clients) {
      const hasAnswered = this.samples.has(client) || this.failures.get(client)?.kind === "auth";
      if (!hasAnswered || !this.options.endpoints.includes(client.endpoint)) continue;
      try {
        this.token = await client.logIn(user);
        return undefined;
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        if (isEtcdError(error, "AuthFailed")) return failureOf(error, client.usesTls);
        cause = causeOf(error);
      }
    }
    const fix =
      "A login needs a voting member and a quorum, which may be lost. A user's --cert and --key need neither.";
    return { kind: "auth", cause: `cannot log in: ${cause}`, fix };
  }

  /** Contacts the members that have not answered yet. One address that answers is enough for a member. */
  private async discover(): Promise<void> {
    const hasAnswered = (id: string): boolean =>
      [...this.samples.values()].some(({ status }) => status.memberId === id);
    const listed = [...this.samples.values()].flatMap(({ members }) => members ?? []);
    const isNew = (url: string): boolean => !this.clients.some(({ endpoint }) => isSameAddress(endpoint, url));
    // An advertised Unix socket is on the member's computer, not on this one.
    const urls = listed
      .filter(({ id }) => !hasAnswered(id))
      .flatMap(({ clientUrls }) => clientUrls.filter((url) => /^https?:\/\//.test(url) && isNew(url)));
    for (const client of await this.contact([...new Set(urls)].slice(0, DISCOVERED_MAX)))
      if (listed.some(({ id, clientUrls }) => clientUrls.includes(client.endpoint) && hasAnswered(id)))
        this.failures.delete(client);
  }

  /** By URL. */
  private async givenMetrics(): Promise<Map<string, Metrics | Unavailable>> {
    const { metricsUrls, tls = noTls, dialTimeoutMs, commandTimeoutMs, signal } = this.options;
    const all = metricsUrls.map(
      async (url) => [url, await fetchMetricsAt(url, tls, dialTimeoutMs + commandTimeoutMs, signal)] as const,
    );
    return new Map(await Promise.all(all));
  }

  /** Until all members were seen at one index. Slow members end it early, so that it adds at most two timeouts. */
  private async recordPositions(): Promise<void> {
    const clients = [...this.samples.keys()];
    const deadline = performance.now() + this.options.commandTimeoutMs;
    for (let round = 0; round < POSITION_ROUNDS && clients.length > 1 && performance.now() < deadline; round++) {
      const answered = await Promise.all(clients.map((client) => client.recordPosition()));
      if (answered.includes(false) || atOneIndex(clients.map(({ positions }) => positions)) !== undefined) return;
    }
  }

  /** A learner gives no hash. Before etcd 3.6, this can be the first call that needs a login. */
  private async hashes(): Promise<Map<MemberClient, KeyHash | Unavailable>> {
    const voters = [...this.samples].flatMap(([client, { status }]) => (status.isLearner ? [] : [client]));
    if (voters.length < 2) return new Map();
    let hashes = await hashesOf(voters);
    const { user } = this.options;
    if (user !== undefined && hashes.includes(NEEDS_ROOT) && voters.some(({ token }) => token === undefined)) {
      const failure = this.token === undefined ? await this.logIn(user) : undefined;
      for (const client of voters) client.token = this.token;
      hashes = failure === undefined ? await hashesOf(voters) : voters.map(() => ({ unavailable: failure.cause }));
    }
    return new Map(voters.map((client, at) => [client, hashes[at]!]));
  }

  private async sample(clients: readonly MemberClient[]): Promise<void> {
    await Promise.all(
      clients.map(async (client) => {
        try {
          this.samples.set(client, await client.sample());
          this.failures.delete(client);
        } catch (error) {
          if (!(error instanceof StatusError)) throw error;
          this.samples.delete(client);
          this.failures.set(client, failureOf(error, client.usesTls));
        }
      }),
    );
    this.options.signal.throwIfAborted();
  }

  private certificates(): Observation["certificates"] {
    const served = this.clients.flatMap(({ endpoint, certificates }) =>
      certificates.map((pem, depth) => ({ source: depth === 0 ? endpoint : `CA of ${endpoint}`, pem })),
    );
    const file = this.options.tls?.certFile ?? "";
    if (file === "" || !this.clients.some(({ usesTls }) => usesTls)) return served;
    return [...served, ...certificatesIn(readTlsFile(file)).map((one) => ({ source: file, pem: String(one) }))];
  }
}
