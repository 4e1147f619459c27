/** A cluster of member processes, with a temporary directory that is removed with them. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitUntil } from "../../deadline.ts";
import { MemberProcess } from "./member-process.ts";
import { freePorts } from "./ports.ts";
import { etcdctl } from "./programs.ts";

export class ClusterProcesses {
  readonly members: MemberProcess[] = [];
  /** the etcd version that our members emulate if added from now on */
  compatibleWith = "3.7";

  private constructor(
    readonly directory: string,
    private readonly lab: boolean,
  ) {}

  /**
   * @param lab whether its members have IPC channels to this process
   * @param where the parent of its temporary directory
   */
  static async create(lab = false, where = tmpdir()): Promise<ClusterProcesses> {
    return new ClusterProcesses(await mkdtemp(join(where, "quorum-lab-cluster-")), lab);
  }

  /** @param like a stopped member whose ports to reuse */
  async add(
    name: string,
    { like, ...kind }: { readonly real?: boolean | string; readonly lab?: boolean; readonly like?: MemberProcess } = {},
  ): Promise<MemberProcess> {
    const [clientPort, peerPort] = like === undefined ? await freePorts(2) : [like.plan.clientPort, like.plan.peerPort];
    const member = new MemberProcess({
      name,
      directory: this.directory,
      clientPort: clientPort!,
      peerPort: peerPort!,
      compatibleWith: this.compatibleWith,
      ...kind,
    });
    this.members.push(member);
    return member;
  }

  /**
   * Configures and starts a new cluster of our members, real ones, or both.
   * @param kinds for each member: true for the installed etcd, or the path of a real etcd
   */
  async startNew(kinds: readonly (boolean | string)[], extra: readonly string[] = []): Promise<void> {
    for (const [at, real] of kinds.entries()) await this.add(`m${at + 1}`, { real, lab: this.lab });
    await Promise.all(this.members.map((member) => member.start(this.initialCluster, "new", extra)));
    await Promise.all(this.members.map((member) => member.ready()));
  }

  get initialCluster(): string {
    return this.members.map((member) => `${member.plan.name}=${member.peerUrl}`).join(",");
  }

  get endpoints(): string[] {
    return this.members.filter(({ running }) => running).map(({ clientUrl }) => clientUrl);
  }

  /**
   * Waits until the cluster version is decided. No member can join before that, and it is never decided while an added
   * member is unreachable.
   */
  async decided(timeoutMs = 60_000): Promise<void> {
    const members = this.members.filter(({ running }) => running);
    const isDecided = (text: string): boolean => /"etcdcluster":"3\.[1-9]/.test(text);
    await eachPeerAnswers(members, "/version", isDecided, "knows no version of its cluster", timeoutMs);
  }

  /**
   * Waits until all other members know of an added member. A joining member takes the member list from the first peer
   * that responds, and exits if it is not listed; a peer that was just restarted may be behind.
   */
  async knows(added: MemberProcess, timeoutMs = 60_000): Promise<void> {
    const others = this.members.filter((member) => member !== added && member.running);
    const isListed = (text: string): boolean => text.includes(added.peerUrl);
    await eachPeerAnswers(others, "/members", isListed, `does not hear of ${added.peerUrl}`, timeoutMs);
  }

  /** The leader, as reported by the members. */
  async leader(timeoutMs = 60_000): Promise<MemberProcess> {
    const find = async (): Promise<MemberProcess | undefined> => {
      for (const member of this.members.filter(({ running }) => running)) {
        const { code, stdout } = await etcdctl([member.clientUrl], "endpoint", "status", "-w", "fields");
        if (code !== 0) continue;
        const id = /"MemberID" : (\d+)/.exec(stdout)?.[1];
        if (id !== undefined && id === /"Leader" : (\d+)/.exec(stdout)?.[1]) return member;
      }
      return undefined;
    };
    const failure = (): string => `no leader:\n${this.members.map(({ output }) => output).join("\n\n")}`;
    return waitUntil(find, failure, { timeoutMs, intervalMs: 100 });
  }

  /** Transfers leadership to a member. On a busy machine a transfer may time out, or another member may be elected. */
  async lead(wanted: MemberProcess): Promise<void> {
    for (let tries = 0; tries < 20; tries++) {
      const leader = await this.leader();
      if (leader === wanted) return;
      await etcdctl([leader.clientUrl], "move-leader", await wanted.id());
    }
    throw new Error(`${wanted.plan.name} does not come to lead`);
  }

  /** Stops all processes and removes their files. */
  async end(): Promise<void> {
    await Promise.all(this.members.map((member) => member.stop()));
    await rm(this.directory, { recursive: true, force: true });
  }
}

/** Waits, with one deadline for all, until each member has once given the wanted answer on its peer URL. */
async function eachPeerAnswers(
  members: readonly MemberProcess[],
  path: string,
  isWanted: (text: string) => boolean,
  failure: string,
  timeoutMs: number,
): Promise<void> {
  const left = members.map(({ peerUrl }) => peerUrl);
  const allAnswered = async (): Promise<boolean> => {
    while (left.length > 0 && isWanted(await (await fetch(`${left[0]}${path}`)).text())) left.shift();
    return left.length === 0;
  };
  await waitUntil(allAnswered, () => `${left[0]} ${failure}`, { timeoutMs });
}
