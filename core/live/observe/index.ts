/** Observes all endpoints in parallel, in three rounds: a sample, a read with the metrics, and a final sample. */
import { StatusError } from "../../base/proto/errors.ts";
import { certificatesIn } from "../../base/tls/chain-problem.ts";
import { readTlsFile } from "../../base/tls/tls-info.ts";
import type { User } from "../../etcd/client/index.ts";
import { isSameAddress } from "../addresses.ts";
import type { Answer, Failure, Observation, Sample } from "../observation.ts";
import { causeOf, failureOf, isEtcdError } from "./failure.ts";
import { type ConnectionOptions, MemberClient } from "./member-client.ts";

export interface LiveOptions extends ConnectionOptions {
  readonly endpoints: readonly string[];
  /** also contact the client URLs that the members advertise */
  readonly cluster: boolean;
  readonly user: User | undefined;
}

/** A bound for a member list that is not etcd's. */
const DISCOVERED_MAX = 64;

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
    const seen = await Promise.all(
      [...this.samples].map(async ([client, earlier]) => {
        const read = earlier.status.isLearner ? undefined : client.read();
        const [readError, metrics] = await Promise.all([read, client.metrics()]);
        return [client, { earlier, readError, metrics }] as const;
      }),
    );
    await this.sample([...this.samples.keys()]);
    const details = new Map(seen);
    return {
      atMs: Date.now(),
      answers: this.clients.flatMap((client): Answer[] => {
        const sample = this.samples.get(client);
        return sample === undefined ? [] : [{ endpoint: client.endpoint, ...sample, ...details.get(client)! }];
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
