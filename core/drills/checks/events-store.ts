/** Reaches the etcd cluster in which a running API server stores Events, with that API server's own TLS files. */
import { at, listAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { ClusterInspector } from "./cluster-inspector.ts";
import { hostPathOf, mountsOf } from "./containers.ts";
import { lastErrorLine, quoteArgument } from "./kubectl.ts";
import { flagValues, processOf } from "./processes.ts";
import { list } from "./verdict.ts";

/** The entries that move Events, in their order of precedence. An entry for events.k8s.io has no effect. */
const ENTRIES = ["/events#", "/*#"];
/** etcdctl's flags, and those of the API server that name the same files. */
const TLS_FLAGS = { cacert: "etcd-cafile", cert: "etcd-certfile", key: "etcd-keyfile" };
/** The defaults are too short for a busy computer. */
const TIMEOUTS = ["--dial-timeout=10s", "--command-timeout=10s"];

interface EventsMembers {
  /** hex */
  readonly cluster: string;
  readonly members: readonly {
    readonly isLearner: boolean;
    readonly clientUrls: readonly string[];
    readonly peerUrls: readonly string[];
  }[];
}

export class EventsStore {
  private constructor(
    private readonly inspector: ClusterInspector,
    /** of the API server */
    readonly host: string,
    readonly endpoints: readonly string[],
    private readonly flags: readonly string[],
  ) {}

  /** @throws Error if the host's API server has no override for Events */
  static async of(host: string, inspector: ClusterInspector): Promise<EventsStore> {
    const command = processOf(inspector, host, "kube-apiserver")?.command;
    if (command === undefined) throw new Error(`no API server is running on ${host}`);
    const overrides = flagValues(command, "etcd-servers-overrides").flatMap((value) => value.split(","));
    if (overrides.length === 0) throw new Error(`the API server on ${host} runs without --etcd-servers-overrides`);
    const [entry] = ENTRIES.flatMap((start) => overrides.findLast((one) => one.startsWith(start)) ?? []);
    if (entry === undefined) {
      const named = list(overrides.map((one) => one.split("#")[0]!));
      throw new Error(`the API server on ${host} overrides ${named}, which has no effect on Events`);
    }
    const endpoints = entry.split("#")[1]!.split(";");
    const mounts = (await mountsOf(inspector, host, "kube-apiserver")) ?? [];
    const flags = Object.entries(TLS_FLAGS).flatMap(([own, flag]) =>
      flagValues(command, flag)
        .slice(-1)
        .map((path) => `--${own}=${hostPathOf(mounts, path) ?? path}`),
    );
    return new EventsStore(inspector, host, endpoints, flags);
  }

  /** @throws Error */
  async members(): Promise<EventsMembers> {
    const json = await this.etcdctl(["member", "list", "--write-out=json"]);
    const urls = (member: unknown, field: string): string[] => listAt(member, field).map(String);
    return {
      // JSON.parse would round the ID
      cluster: BigInt(/"cluster_id":(\d+)/.exec(json)?.[1] ?? 0).toString(16),
      members: listAt(JSON.parse(json), "members").map((member) => ({
        isLearner: at(member, "isLearner") === true,
        clientUrls: urls(member, "clientURLs"),
        peerUrls: urls(member, "peerURLs"),
      })),
    };
  }

  /** A linearizable read. @throws Error */
  async keys(prefix: string, endpoints = this.endpoints): Promise<string[]> {
    return (await this.etcdctl(["get", prefix, "--prefix", "--keys-only"], endpoints)).split("\n").filter(Boolean);
  }

  private async etcdctl(words: readonly string[], endpoints = this.endpoints): Promise<string> {
    const args = [`--endpoints=${endpoints.join(",")}`, ...this.flags, ...TIMEOUTS, ...words];
    // etcdctl refuses a flag that the learner's profile also sets as a variable
    const answer = await this.inspector.run(this.host, `env -i etcdctl ${args.map(quoteArgument).join(" ")}`);
    if (answer.status === 0) return answer.out;
    throw new Error(`etcd at ${endpoints.join(", ")} does not serve ${this.host}: ${lastErrorLine(answer)}`);
  }
}
