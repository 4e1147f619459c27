/** Finds out whether kubectl works, by reading an object with root's kubeconfig on a new connection, as kubectl would. */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import { statAt } from "../../../base/platform/node/path-conflicts.ts";
import { STATUS_REQUEST } from "../../../base/probe/status-request.ts";
import type { KubectlView } from "../../../contract/control-plane/state.ts";
import { ROOT_CONFIG } from "../../../hosts/apiserver/kubernetes-pki.ts";
import type { SimulatedHost } from "../../../hosts/simulated-host.ts";
import { KubeClient } from "../../../kubernetes/client/kube-client.ts";
import { ApiError } from "../../../kubernetes/server/api-error.ts";
import { accessIn } from "../../survival/api-clients.ts";
import { targetOf } from "../../survival/places.ts";

const EVERY_MS = 2000;
const CONFIRM_MS = 250;
const CALL_MS = 3000;

/** On the first host that is on and has a kubeconfig. @returns null if the request cannot tell */
export async function tryKubectl(hosts: readonly SimulatedHost[]): Promise<KubectlView | null> {
  const host = hosts.find(({ off, files }) => !off && statAt(files, ROOT_CONFIG)?.isFile() === true);
  const [access] = host === undefined ? [] : accessIn(host, ROOT_CONFIG);
  // kubectl knows more kinds of credentials than `Access`, and nothing is sent to an address outside the lab.
  if (host === undefined || (access?.cert ?? access?.token) === undefined) return null;
  if (targetOf(hosts, host, access!.server) === null) return null;
  // Partitions never apply to a terminal's kubectl. This address book also reports nothing to the picture.
  const { dialled: _, observer: __, ...book } = host.addressBook;
  const options = { timeoutMs: CALL_MS, now: host.clock.now };
  const client = new KubeClient(access!, book, STATUS_REQUEST.agent, options);
  try {
    await client.find("GET", STATUS_REQUEST.path);
    return { host: host.name, works: true };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    // The user may be allowed to read other objects.
    return error.code === 403 ? null : { host: host.name, works: false };
  } finally {
    client.close();
  }
}

/** Reports a result only after two equal results in a row, because one request can meet a restart or a busy computer. */
export class KubectlProbe {
  private timer: Timer | undefined;
  private last: KubectlView | null = null;

  constructor(
    private readonly clock: Clock,
    private readonly attempt: () => Promise<KubectlView | null>,
    private readonly report: (kubectl: KubectlView | null) => void,
  ) {}

  begin(): void {
    if (this.timer === undefined) this.next(0);
  }

  end(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.last = null;
  }

  /** Withdraws the result, and tries again at once. */
  restart(): void {
    if (this.timer === undefined) return;
    this.end();
    this.report(null);
    this.next(0);
  }

  private next(waitMs: number): void {
    const timer = (this.timer = this.clock.after(waitMs, () => {
      void this.attempt().then((result) => {
        if (this.timer !== timer) return;
        const isConfirmed = result?.host === this.last?.host && result?.works === this.last?.works;
        this.last = result;
        this.report(isConfirmed ? result : null);
        this.next(isConfirmed ? EVERY_MS : CONFIRM_MS);
      });
    }));
  }
}
