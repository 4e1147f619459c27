/** Connects to every etcd process of a lab, and asks each for its view of its cluster. */
import type { MemberListResponse, StatusResponse } from "../../base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { Client, type User } from "../../etcd/client/index.ts";
import { accessOf } from "../../hosts/host-access.ts";
import { HostChannel } from "../../hosts/host-channel.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { PasswordChannel } from "../keys/password-channel.ts";

export const CALL_MS = 3000;

export interface EtcdProcess {
  readonly host: SimulatedHost;
  readonly ports: readonly number[];
  readonly client: Client;
  /** the lab shows it as the host's member */
  readonly isHostMember: boolean;
  readonly state: "serving" | "starting" | "paused";
  readonly isLearner: boolean;
  /** IDs are in hex, and "" if they are not known */
  readonly id: string;
  readonly leader: string;
  readonly term: number;
  readonly commit: number;
  readonly alarms: readonly string[];
  /** its last answer; a learner gives none */
  readonly membership: MemberListResponse | undefined;
}

interface Connection {
  readonly client: Client;
  membership?: MemberListResponse;
  /** only of a second etcd on a host, which sends no telemetry to the lab */
  status?: StatusResponse | undefined;
}

type Running = ReturnType<SimulatedHost["member"]["processes"]>[number];
type Facts = Pick<EtcdProcess, "state" | "isLearner" | "id" | "leader" | "term" | "commit" | "alarms">;

export class EtcdProcesses {
  /** They stay open, because logging in with a password needs a quorum. */
  private readonly connections = new Map<string, Connection>();

  constructor(
    private readonly hosts: readonly SimulatedHost[],
    private readonly user: () => User | undefined,
  ) {}

  async ask(): Promise<void> {
    const running = this.running();
    const keys = running.map(({ key }) => key);
    for (const [key, { client }] of this.connections)
      if (!keys.includes(key)) {
        client.close();
        this.connections.delete(key);
      }
    await Promise.all(
      running.map(async ({ host, process, key }) => {
        const connection = this.connections.get(key) ?? this.connect(host, process, key);
        const options = { timeoutMs: CALL_MS };
        if (process.pid !== host.member.pid)
          connection.status = await connection.client.status(options).catch(() => undefined);
        if (factsOf(host, process, connection).state !== "serving") return;
        const membership = await connection.client.memberList({}, options).catch(() => undefined);
        if (membership !== undefined) connection.membership = membership;
      }),
    );
  }

  /** The processes that run now, with the answers to the last `ask`. */
  list(): EtcdProcess[] {
    return this.running().map(({ host, process, key }) => {
      const connection = this.connections.get(key) ?? this.connect(host, process, key);
      return {
        host,
        ports: process.ports ?? [],
        client: connection.client,
        isHostMember: process.pid === host.member.pid,
        membership: connection.membership,
        ...factsOf(host, process, connection),
      };
    });
  }

  close(): void {
    for (const { client } of this.connections.values()) client.close();
    this.connections.clear();
  }

  private running(): { host: SimulatedHost; process: Running; key: string }[] {
    return this.hosts
      .filter(({ off }) => !off)
      .flatMap((host) =>
        host.member.processes().map((process) => ({ host, process, key: JSON.stringify([process.pid, this.user()]) })),
      );
  }

  private connect(host: SimulatedHost, { pid, ports = [] }: Running, key: string): Connection {
    const { addressBook, files, clock, member, memberPlan } = host;
    const own = { ...memberPlan.own, clientPort: ports[0] ?? memberPlan.own.clientPort };
    const access = accessOf(own, member.settingsOf(pid), files);
    // A learner serves serializable reads, so requests go to it too.
    const target = { access, addressBook, files, clock, member: { isLearner: false } };
    const channel = new HostChannel(target, { dialTimeoutMs: CALL_MS });
    const user = pid === member.pid ? this.user() : undefined;
    const connection = { client: new Client(user === undefined ? channel : new PasswordChannel(channel, user)) };
    this.connections.set(key, connection);
    return connection;
  }
}

function factsOf({ member }: SimulatedHost, { pid }: Running, { status }: Connection): Facts {
  if (pid === member.pid) {
    const { id, process, raft } = member.view();
    return {
      state: process === "paused" ? "paused" : process === "running" ? "serving" : "starting",
      isLearner: member.isLearner,
      id,
      leader: raft?.lead ?? "",
      term: raft?.term ?? 0,
      commit: raft?.commit ?? 0,
      alarms: raft?.alarms ?? [],
    };
  }
  return {
    state: status === undefined ? "starting" : "serving",
    isLearner: status?.isLearner === true,
    id: status?.header === undefined ? "" : idHex(status.header.memberId),
    leader: status === undefined || status.leader === 0n ? "" : idHex(status.leader),
    term: Number(status?.raftTerm ?? 0),
    commit: Number(status?.raftIndex ?? 0),
    alarms: status?.errors.flatMap((error) => /NOSPACE|CORRUPT/.exec(error) ?? []) ?? [],
  };
}
