/**
 * The setup steps of a new lab that need a leader: adding and starting learners one at a time, enabling auth with the
 * requests that etcdctl would send, running the last phases of `kubeadm init`, and starting the load balancer and the
 * workers. An interrupted bootstrap resumes when the lab is next opened.
 */
import { once } from "node:events";
import type { Client } from "../../etcd/client/index.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { EtcdError, StatusError } from "../../base/proto/errors.ts";
import { Permission_Type } from "../../base/proto/gen/authpb.ts";
import { AuthService, ClusterService } from "../../base/proto/gen/etcdserverpb.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import { APP_PREFIX, LAB_USERS } from "../../contract/labs/state.ts";
import { endpointOn, endpointText } from "../../hosts/apiserver/load-balancer.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { runScript } from "../../userland/script-runner.ts";
import { CapturingTerminal } from "../../userland/terminal.ts";
import type { ShellWorld } from "../../userland/world.ts";
import { TEMPLATE_CONFIG } from "../../programs/kubeadm/configuration.ts";

export interface ClusterBootstrapOptions {
  readonly voters: readonly SimulatedHost[];
  readonly learners: readonly SimulatedHost[];
  /** without a virtual IP, the first also runs the load balancer */
  readonly workers: readonly SimulatedHost[];
  readonly hasVirtualIp: boolean;
  readonly auth: boolean;
  readonly world: ShellWorld;
  readonly client: () => Client;
  readonly clock: Clock;
  readonly note: (host: string, text: string, tone: "plain" | "good" | "warn") => void;
  readonly onFounded: () => void;
}

const POLL_MS = 100;
const CALL_MS = 10_000;
const RETRY_MS = 1000;

const texts = (...names: ConstructorParameters<typeof EtcdError>[0][]): ReadonlySet<string> =>
  new Set(names.map((name) => new EtcdError(name).message));
/** Errors that mean that an earlier attempt has already completed the step. */
const DONE_BEFORE = texts("UserAlreadyExists", "RoleAlreadyExists", "PeerUrlExists");

export class ClusterBootstrap {
  private over = false;
  private readonly abort = new AbortController();
  private done: Promise<boolean> | undefined;
  private readonly waits = new Set<{ readonly timer: Timer; readonly wake: () => void }>();

  constructor(private readonly options: ClusterBootstrapOptions) {}

  begin(): void {
    this.done ??= this.run();
  }

  end(): void {
    this.over = true;
    this.abort.abort("SIGTERM");
    for (const { timer, wake } of this.waits) {
      timer.cancel();
      wake();
    }
    this.waits.clear();
  }

  async within(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    if (this.done === undefined || signal?.aborted === true) return false;
    const ends = [this.pause(timeoutMs), ...(signal ? [once(signal, "abort")] : [])];
    return Promise.race([this.done, Promise.race(ends).then(() => false)]);
  }

  /** Retries until it succeeds or the lab closes, because a lab may be opened without quorum. */
  private async run(): Promise<boolean> {
    const { voters, learners, hasVirtualIp } = this.options;
    let reported = "";
    let balancers = hasVirtualIp ? [...voters, ...learners] : [];
    while (!this.over) {
      try {
        // First, because keepalived listens for some seconds before it takes the address.
        for (const host of balancers) await this.script(host, "apt-get install -y haproxy keepalived");
        balancers = [];
        if (await this.leaderIsThere()) {
          for (const host of this.options.learners) await this.join(host);
          if (this.options.auth) await this.turnAuthOn();
          await this.finishKubeadm();
          if (this.over) return false;
          this.options.onFounded();
          return true;
        }
        await this.pause(POLL_MS);
      } catch (error) {
        const message = error instanceof Error ? error.message : String(error);
        if (!this.over && message !== reported)
          this.options.note("", `lab setup failed and will be retried: ${message}`, "warn");
        reported = message;
        await this.pause(RETRY_MS);
      }
    }
    return false;
  }

  private async leaderIsThere(): Promise<boolean> {
    const answers = await Promise.all(
      this.options.voters.filter((host) => host.member.serves).map((host) => host.isHealthy(CALL_MS)),
    );
    return answers.some(Boolean);
  }

  private async join(host: SimulatedHost): Promise<void> {
    const { peerUrl } = host.view();
    const client = this.options.client();
    const { members } = await client.memberList({ linearizable: true }, { timeoutMs: CALL_MS });
    if (!members.some((member) => member.peerURLs.includes(peerUrl))) {
      await this.ask(
        client.call(ClusterService.MemberAdd, { peerURLs: [peerUrl], isLearner: true }, { timeoutMs: CALL_MS }),
      );
      this.options.note(host.name, `${host.name} was added as a learner`, "plain");
    }
    host.services.setEnabled(host.memberUnit, true);
    await host.services.start(host.memberUnit);
  }

  /**
   * Runs the last phases of `kubeadm init` with kubeadm itself; the first also gives admin.conf its permissions. The
   * control-plane nodes get their taint only if there are workers. The workers start last, so that a lab whose workers
   * run is ready for pods.
   */
  private async finishKubeadm(): Promise<void> {
    const { voters, learners, workers } = this.options;
    const hosts = [...voters, ...learners].filter(
      (host) => host.kubeadm !== undefined && host.services.status("kubelet").enabled,
    );
    const [first, ...others] = hosts;
    if (first === undefined) return;
    const [balancer] = workers;
    const address = first.memberPlan.endpoint ?? endpointOn(first.address);
    const endpoint = endpointText(address);
    if (this.options.hasVirtualIp) {
      while (!this.over && !(await first.isApiserverReady(CALL_MS, address))) await this.pause(POLL_MS);
    } else if (balancer !== undefined) {
      // HAProxy would mark an API server that is still starting as down, until its next check.
      for (const host of hosts) await this.awaitApiserver(host);
      await this.script(balancer, "apt-get install -y haproxy");
    }
    await this.runPhases(first, endpoint, ["upload-config all", "bootstrap-token", "addon all", "mark-control-plane"]);
    await Promise.all(others.map((host) => this.runPhases(host, endpoint, ["mark-control-plane"])));
    await Promise.all(workers.map((host) => this.script(host, "systemctl enable --now kubelet")));
  }

  private async runPhases(host: SimulatedHost, endpoint: string, phases: readonly string[]): Promise<void> {
    await this.awaitApiserver(host);
    const config = [
      `kind: InitConfiguration${this.options.workers.length === 0 ? "\nnodeRegistration:\n  taints: []" : ""}`,
      `kind: ClusterConfiguration\ncontrolPlaneEndpoint: ${endpoint}`,
    ].map((document) => `apiVersion: kubeadm.k8s.io/v1beta4\n${document}\n`);
    const steps = phases.map((phase) => {
      const line = `kubeadm init phase ${phase} --config $C`;
      // delete the token, as in a cluster that is more than a day old: drills count Secrets
      return phase === "bootstrap-token"
        ? `T=$(${line}) && kubeadm token delete $(sed -n 's/.*Using token: //p' <<< "$T")`
        : line;
    });
    await this.script(host, `C=${TEMPLATE_CONFIG}; printf %s '${config.join("---\n")}' > $C && ${steps.join(" && ")}`);
  }

  private async awaitApiserver(host: SimulatedHost): Promise<void> {
    while (!this.over && !(await host.isApiserverReady(CALL_MS))) await this.pause(POLL_MS);
  }

  /** @throws Error with the first line of its error output */
  private async script(host: SimulatedHost, text: string): Promise<void> {
    if (this.over) return;
    const terminal = new CapturingTerminal();
    if ((await runScript(text, { world: this.options.world, host, terminal, inner: true }, this.abort.signal)) !== 0)
      throw new Error(terminal.stderr.toString().split("\n")[0]);
  }

  private async turnAuthOn(): Promise<void> {
    const client = this.options.client();
    const { enabled } = await client.call(AuthService.AuthStatus, {}, { timeoutMs: CALL_MS });
    if (enabled) return;
    const key = Buffer.from(APP_PREFIX);
    const ask = (call: Promise<unknown>): Promise<void> => this.ask(call);
    const within = { timeoutMs: CALL_MS };
    await ask(client.call(AuthService.UserAdd, { name: "root", password: LAB_USERS.root }, within));
    await ask(client.call(AuthService.UserGrantRole, { user: "root", role: "root" }, within));
    await ask(client.call(AuthService.RoleAdd, { name: "app" }, within));
    await ask(
      client.call(
        AuthService.RoleGrantPermission,
        { name: "app", perm: { permType: Permission_Type.READWRITE, key, rangeEnd: prefixEnd(key) } },
        within,
      ),
    );
    await ask(client.call(AuthService.UserAdd, { name: "app", password: LAB_USERS.app }, within));
    await ask(client.call(AuthService.UserGrantRole, { user: "app", role: "app" }, within));
    await ask(client.call(AuthService.AuthEnable, {}, within));
    this.options.note("", `auth is enabled: root has full access, app can read and write ${APP_PREFIX}`, "good");
  }

  private async ask(call: Promise<unknown>): Promise<void> {
    try {
      await call;
    } catch (error) {
      if (!(error instanceof StatusError) || !DONE_BEFORE.has(error.message)) throw error;
    }
  }

  private pause(ms: number): Promise<void> {
    if (this.over) return Promise.resolve();
    return new Promise((resolve) => {
      const entry = { timer: this.options.clock.after(ms, () => (this.waits.delete(entry), resolve())), wake: resolve };
      this.waits.add(entry);
    });
  }
}
