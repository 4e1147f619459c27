/** Starts `etcd` on a host, as a server or a proxy, and decides whether that process is the host's member. */
import { join } from "node:path";
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import { ROOT } from "../../base/platform/permissions/user.ts";
import type { HostFiles } from "../../userland/world.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { SimulatedHostOptions } from "../host-setup.ts";
import type { HostScripts } from "../units/host-scripts.ts";
import type { RunningService } from "../units/service-runner.ts";
import { settingsOf, settingsSeenFrom } from "./etcd-command.ts";
import { EtcdProxy, isProxy, proxyPort } from "./etcd-proxy.ts";
import { EtcdService } from "./etcd-service.ts";
import type { HostMember } from "./host-member.ts";
import { includesMemberPort, listenPorts } from "./listen-ports.ts";
import type { SpawnMember } from "./member-process.ts";
import { spawnRealEtcd } from "../real-etcd/server-process.ts";
import { releaseFor } from "../real-etcd/releases.ts";

interface LauncherHost {
  readonly name: string;
  readonly files: HostTree;
  readonly member: HostMember;
  versionOf(program: string): string;
  isHealthy(timeoutMs: number): Promise<boolean>;
}

interface LauncherParts {
  readonly scripts: HostScripts;
  /** Spawns processes that follow the host's clock. */
  readonly spawnMember: SpawnMember;
  /** Called before the member starts, with its settings as host paths. */
  readonly onMemberStart: (settings: ReadonlyMap<string, string>) => void;
}

export class EtcdLauncher {
  constructor(
    private readonly host: LauncherHost,
    private readonly options: SimulatedHostOptions,
    private readonly parts: LauncherParts,
  ) {}

  /** @param tree the file system that the process sees: the host's or a container's */
  start(
    command: readonly string[],
    environment: Readonly<Record<string, string>>,
    cwd: string,
    onOutput: (data: Buffer, stream: "out" | "err") => void,
    tree: HostFiles,
    user = ROOT,
  ): RunningService {
    const { options, host } = this;
    const args = command.slice(1);
    if (isProxy(args)) {
      const { etcdProgram: program, addresses, clock, spawnMember } = options;
      return this.parts.scripts.run(
        command,
        [proxyPort(args)],
        () => new EtcdProxy({ program, args, environment, cwd, tree, addresses, clock, spawnMember, onOutput }),
      );
    }
    const given = settingsOf(args, environment, tree, cwd);
    const settings = tree === host.files ? given : settingsSeenFrom(given, tree, host.files);
    const ports = listenPorts(settings, options.own);
    const isMember = this.wouldBeMember(ports, settings.has("listen-client-urls"));
    if (isMember) this.parts.onMemberStart(settings);
    const { realEtcd } = options;
    const version = environment[VERSION_VARIABLE] ?? host.versionOf(command[0] ?? "etcd");
    const service: EtcdService = new EtcdService(
      {
        name: command[0] ?? "etcd",
        program: options.etcdProgram,
        args,
        environment: { [VERSION_VARIABLE]: version, ...environment },
        cwd,
        tree,
        user,
        addresses: options.addresses,
        isHealthy: (timeoutMs) => host.isHealthy(timeoutMs),
        configCopy: join(options.directory, "run", `${host.name}.etcd${isMember ? "" : `.${ports[0] ?? 0}`}.conf.yml`),
        clock: options.clock,
        spawnMember: this.parts.spawnMember,
        onWord: (word) => {
          if (host.member.heard(service)) options.onWord(word);
        },
        onOutput,
      },
      realEtcd && ((start) => spawnRealEtcd(start, realEtcd, host.files.root)),
    );
    host.member.add(service, {
      command: command.join(" "),
      environment,
      user: user.name,
      ports,
      settings,
      startedAt: options.clock.now(),
    });
    if (isMember) host.member.adopt(service, realEtcd && releaseFor(realEtcd, version)?.version);
    return service;
  }

  /**
   * The lab shows one etcd per host as its member: the first one, until another starts on the host's own ports.
   * @param areExplicit the ports were configured, and are not just the defaults, which `etcd --version` has too
   */
  private wouldBeMember(ports: readonly number[], areExplicit: boolean): boolean {
    const { own } = this.options;
    const taken = this.host.member.ports;
    // A second etcd on the same ports fails to bind them.
    return taken === undefined || (areExplicit && includesMemberPort(ports, own) && !includesMemberPort(taken, own));
  }
}
