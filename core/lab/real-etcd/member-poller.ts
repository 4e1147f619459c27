/** Polls a real member's status, metrics and WAL, and reports them as if the member had sent telemetry. */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { isPathConflict } from "../../base/platform/node/path-conflicts.ts";
import type { MemberMessage } from "../../base/probe/channel.ts";
import type { MetersRecord, StateRecord } from "../../base/probe/records.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { Client } from "../../etcd/client/index.ts";
import { HostChannel } from "../../hosts/host-channel.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { eventsBetween, metersOf, Metrics, stateOf } from "./member-records.ts";
import { WalTail } from "./wal-tail.ts";
import { PasswordChannel } from "../keys/password-channel.ts";

export interface PollerOptions {
  readonly host: SimulatedHost;
  readonly clock: Clock;
  /** The etcd user as whom the lab reads keys, if any. */
  readonly user: () => { readonly name: string; readonly password: string } | undefined;
  readonly knownLeader: () => string;
  readonly onWord: (word: MemberMessage) => void;
}

/** What is known about one run of etcd. */
interface Run {
  readonly pid: number;
  readonly wal: WalTail | undefined;
  ids?: string;
  last?: { readonly state: StateRecord; readonly meters: MetersRecord };
}

const POLL_MS = 500;
const CALL_MS = 2000;

export class RealMemberPoller {
  private run: Run | undefined;
  private connection: { readonly key: string; readonly client: Client } | undefined;
  private timer: Timer | undefined;
  private polls = 0;
  private closed = false;

  constructor(private readonly options: PollerOptions) {}

  start(): void {
    if (!this.closed)
      this.timer = this.options.clock.after(POLL_MS, () => void this.poll().finally(() => this.start()));
  }

  close(): void {
    this.closed = true;
    this.timer?.cancel();
    this.connection?.client.close();
  }

  private async poll(): Promise<void> {
    const { host, clock, onWord } = this.options;
    const { pid } = host.member;
    if (pid === undefined || host.member.view().process === "paused") return;
    const run = (this.run = this.run?.pid === pid ? this.run : { pid, wal: walOf(host) });
    const client = this.clientFor(pid);
    // Each may fail while the member starts, stops or has no quorum.
    const [page, status, leases] = await Promise.all([
      host.metrics(CALL_MS),
      client.status({ timeoutMs: CALL_MS }).catch(() => undefined),
      client.leaseLeases({ timeoutMs: POLL_MS }).catch(() => undefined),
    ]);
    const metrics = new Metrics(page ?? "");
    const id = metrics.memberId;
    if (id === "") return;
    const entries = (await run.wal?.read(clock.now())) ?? [];
    if (this.closed || host.member.pid !== pid) return;
    // After a restore, the log is shorter than the one that the previous run left in the UI.
    if (run.last === undefined && run.wal !== undefined && run.wal.lastIndex > 0)
      entries.unshift({
        kind: "truncation",
        at: clock.now(),
        fromIndex: run.wal.lastIndex + 1,
        toIndex: host.view().raft?.lastIndex ?? 0,
      });
    const clusterId = status?.header === undefined ? "" : idHex(status.header.clusterId);
    if (run.ids === undefined || (clusterId !== "" && run.ids !== id + clusterId)) {
      run.ids = id + clusterId;
      onWord({ type: "hello", pid, id, clusterId });
    }
    const meters = metersOf(metrics, clock.now());
    const state = stateOf(
      {
        metrics,
        meters,
        status,
        wal: run.wal ?? { hardState: undefined, lastIndex: 0 },
        leases: leases?.leases.length ?? run.last?.state.leases ?? 0,
        knownLeader: this.options.knownLeader(),
      },
      run.last,
    );
    const events = eventsBetween(run.last?.state, state);
    run.last = { state, meters };
    // The charts expect one sample a second.
    const samples = this.polls++ % 2 === 0 ? [meters] : [];
    onWord({ type: "records", records: [...entries, ...events, ...samples, state], dropped: 0 });
  }

  private clientFor(pid: number): Client {
    const { host } = this.options;
    const user = this.options.user();
    const key = JSON.stringify([pid, user]);
    if (this.connection?.key === key) return this.connection.client;
    this.connection?.client.close();
    const { access, addressBook, files, clock } = host;
    // A learner reports its status too.
    const channel = new HostChannel({ access, addressBook, files, clock, member: { isLearner: false } }, {});
    this.connection = { key, client: new Client(user === undefined ? channel : new PasswordChannel(channel, user)) };
    return this.connection.client;
  }
}

function walOf({ member, files }: SimulatedHost): WalTail | undefined {
  const settings = member.settings ?? new Map<string, string>();
  const dataDirectory = settings.get("data-dir") || `/root/${settings.get("name") ?? "default"}.etcd`;
  try {
    return new WalTail(files.real(settings.get("wal-dir") || `${dataDirectory}/member/wal`));
  } catch (error) {
    if (isPathConflict(error)) return undefined;
    throw error;
  }
}
