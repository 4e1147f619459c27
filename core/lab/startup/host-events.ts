/** Routes events from the hosts and their members to the parts of the lab that need them. */
import type { Clock } from "../../base/platform/clock.ts";
import { REPORTING_COMPONENTS } from "../../base/probe/component-channel.ts";
import { COMPONENT_NAMES } from "../../contract/control-plane/components.ts";
import type { ProcessState, RaftView } from "../../contract/members/state.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";
import { removeRules, rulesIn } from "../../userland/commands/network/link-rules.ts";
import type { ControllerSteps } from "../faults/controller-steps.ts";
import type { ControlPlane } from "../observation/control-plane/control-plane.ts";
import type { LabFaults } from "../faults/lab-faults.ts";
import type { StepMode } from "../faults/step-mode.ts";
import type { ViewSubscriptions } from "../observation/view-subscriptions.ts";
import type { Observation } from "../observation/observation.ts";
import type { ServiceReporter } from "../observation/service-reporter.ts";
import { Telemetry } from "../observation/telemetry.ts";
import type { Registry } from "../registry/registry.ts";
import type { HostListener, LabHosts } from "./lab-hosts.ts";
import type { StateKeeper } from "./state-keeper.ts";

interface EventTargets {
  readonly clock: Clock;
  readonly hosts: LabHosts;
  readonly seen: Observation;
  readonly mail: StepMode;
  readonly steps: ControllerSteps;
  readonly controlPlane: ControlPlane;
  readonly faults: LabFaults;
  readonly registry: Registry;
  readonly subscriptions: ViewSubscriptions;
  readonly services: ServiceReporter;
  readonly keeper: StateKeeper;
}

export function routeHostEvents(parts: EventTargets): HostListener {
  const { seen, mail, faults, registry, services, keeper } = parts;
  const { controlPlane, steps } = parts;
  const telemetry = memberTelemetry(parts);
  /** Every report of a scheduler, controller manager or kubelet arrives here, wherever the component runs. */
  const componentFact: HostListener["componentFact"] = (host, name, fact) => {
    if (fact.kind === "scheduling") registry.scheduling.accept(host, fact);
    if (fact.kind === "identity") controlPlane.identified({ host, name }, fact.identity);
    if (fact.kind === "pods" && !parts.hosts.machine(host).off)
      parts.hosts.machine(host).applicationPods.run(fact.pods);
    if (fact.kind === "step") steps.accept(host, name, fact);
  };
  return {
    componentFact,
    unanswered: (host, request) => controlPlane.unanswered(host, request),
    word: (host, word) => telemetry.accept(host, word),
    apiserverWord(host, word) {
      const wasStale = registry.hasStaleCaches(host);
      registry.accept(host, word);
      controlPlane.apiserverWord(host, word);
      for (const record of word.type === "records" ? word.records : [])
        if (record.kind === "embedded") componentFact(host, record.component, record.fact);
      if (registry.hasStaleCaches(host) !== wasStale) services.reportSoon();
    },
    changed(host) {
      seen.feed.member(host.view());
      registry.turned(host.name, host.apiservers.runs);
      faults.componentsTurned(host);
      const absent = COMPONENT_NAMES.filter((name) => host.processOf(name) === undefined);
      controlPlane.absent(absent.map((name) => ({ host: host.name, name })));
      for (const name of absent.includes("kube-apiserver") ? REPORTING_COMPONENTS : [])
        if (controlPlane.isEmbedded(host.name, name)) steps.lost(host.name, name);
      controlPlane.workChanged();
      services.reportSoon();
      keeper.changed();
    },
    podsChanged() {
      controlPlane.workChanged();
      keeper.changed();
    },
    poweredOff(host) {
      // The rules of tc, iptables and nft are in the kernel's memory.
      const own = rulesIn(faults).filter((rule) => rule.host === host);
      removeRules(faults, own);
    },
    processTurned(host, state, failure) {
      const [text, tone] = processEvent(state, failure);
      const down = state !== "starting" && state !== "running";
      if (down && state !== "paused") mail.lost(host);
      seen.note({ host, kind: "process", text, tone, what: down ? "down" : "up" });
      faults.processTurned(host, state === "paused");
      // send the faults now, so that the member cannot use a cut link before its hello is answered
      if (state === "starting" && faults.active().length > 0) faults.report();
    },
  };
}

function memberTelemetry({ clock, hosts, seen, mail, faults, subscriptions }: EventTargets): Telemetry {
  const observed = (host: string, raft: RaftView): void => {
    const machine = hosts.machine(host);
    machine.member.observed(raft);
    seen.feed.observed(machine.view());
  };
  return new Telemetry(seen.feed, seen.timeline, seen.ways, mail, clock, {
    onHello(host, id, clusterId) {
      const { member } = hosts.machine(host);
      member.hello(id, clusterId);
      member.send({ type: "watching", on: subscriptions.isLooking("watching") });
      faults.report();
      mail.brief(host);
    },
    onRaft: observed,
    onProgress(host, numbers) {
      const { raft } = hosts.machine(host).view();
      if (raft !== null) observed(host, { ...raft, ...numbers });
    },
    onMeters: (host, record) => seen.measured(host, record),
    onWatching: (host, { kind: _, ...record }) => seen.feed.pass({ type: "watching", watching: { host, ...record } }),
  });
}

function processEvent(state: ProcessState, failure: string): [string, TimelineEvent["tone"]] {
  const text: Record<ProcessState, [string, TimelineEvent["tone"]]> = {
    starting: ["etcd was started", "plain"],
    running: ["etcd is running", "good"],
    paused: ["etcd was paused with SIGSTOP", "warn"],
    stopped: ["etcd stopped", "plain"],
    killed: [`etcd was killed with SIGKILL${failure === "" ? "" : `: ${failure}`}`, "bad"],
    failed: [failure === "" ? "etcd failed" : `etcd failed: ${failure.slice(0, 200)}`, "bad"],
  };
  return text[state];
}
