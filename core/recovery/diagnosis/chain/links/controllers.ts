/** The controller manager and the scheduler: whether they run, reach the API server, have a leader, and can do their work. */
import { parseQuantity } from "../../../../kubernetes/schema/quantity.ts";
import { textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { step } from "../../../procedures/index.ts";
import { jsonOf } from "../model/answers.ts";
import { type Component, titleOf } from "../model/component.ts";
import { type ExaminedHost, type LinkCheck, type Outcome, waitingFor, working } from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import { Kubeconfig } from "../model/kubeconfig.ts";
import { fatalLine, lastErrors, quoted } from "../model/log-lines.ts";
import { explainClient } from "./clients.ts";
import { evidenceOfLoss } from "./empty-etcd.ts";
import { reportFailure, startProblem } from "./failure.ts";
import { editAndApply, restart } from "./fixes.ts";
import { checkNamedFiles } from "./named-files.ts";

const NAMES = ["kube-controller-manager", "kube-scheduler"] as const;
/** A Lease lasts 15 seconds, and another instance then takes it. */
const LEASE_MS = 45_000;
/** People turn other controllers off on purpose. */
const ESSENTIAL =
  /^-(?:deployment|replicaset|daemonset|statefulset|job|endpoints?|endpointslice|namespace|serviceaccount|garbage-?collector|node-?lifecycle)(?:-controller)?$/;
const WITHOUT_SERVER =
  /leaderelection lost|dial tcp|deadline exceeded|configmap based|ailed to (?:renew|wait for apiserver)/;

export const checkControllers: LinkCheck = (host) => {
  const outcomes = NAMES.flatMap((name) =>
    host.get(name) ? checkController(host, host.get(name)!) : (host.waiting(name) ?? []),
  );
  if (outcomes.length === 0) return undefined;
  checkScheduling(host);
  return (
    outcomes.find(({ state }) => state === "waiting") ??
    outcomes.find(({ state }) => state !== "working") ??
    outcomes[0]
  );
};

function checkController(host: ExaminedHost, component: Component): Outcome {
  const { facts } = host;
  const { name, state } = component;
  checkNamedFiles(host, component);
  const kubeconfig = Kubeconfig.at(facts, component.pathOf("kubeconfig"));
  const answer = kubeconfig?.answer;
  const earlier = state === "failing" ? startProblem(host, component) : host.waiting(name);
  if (earlier !== undefined) return earlier;
  if (evidenceOfLoss(host) !== undefined) return waitingFor("etcd");
  const fatal = state === "failing" ? fatalLine(component.log) : undefined;
  const isCutOff = answer?.failure !== undefined && !/NotFound/.test(answer.evidence.text);
  if (isCutOff && (fatal === undefined || WITHOUT_SERVER.test(fatal.text)))
    return explainClient(host, kubeconfig!, component) ?? waitingFor("endpoint");
  if (state === "failing") reportFailure(host, component);
  if (state !== "working") return host.unknown();
  const disabled = component
    .setting("controllers")
    ?.split(",")
    .find((one) => ESSENTIAL.test(one));
  if (disabled !== undefined) {
    const line = component.lineOf("controllers");
    host.report({
      link: "controllers",
      id: "controller-disabled",
      summary: `The controller manager runs without its ${disabled.slice(1)} controller.`,
      place: placeOf(line),
      evidence: [line],
      fix: editAndApply(
        component,
        line,
        `remove ${disabled} from --controllers. Check the other control-plane hosts too.`,
      ),
    });
  }
  const renewedAt = Date.parse(textAt(jsonOf(answer), "spec.renewTime"));
  if (
    facts.now - renewedAt > LEASE_MS &&
    component.setting("leader-elect") !== "false" &&
    host.waiting("etcd") === undefined
  )
    host.report({
      link: "controllers",
      id: "no-leader",
      summary: `No instance of ${titleOf(name)} renews its Lease, so none does its work.`,
      place: `lease kube-system/${name}`,
      evidence: [
        { file: `lease kube-system/${name}`, text: "It was last renewed.", ...facts.age(renewedAt) },
        ...lastErrors(component.log).map((line) => quoted(facts, line)),
      ],
      fix: [
        step("Correct what the errors name. An instance reads its kubeconfig only when it starts."),
        ...restart(component),
      ],
    });
  return working("");
}

/** Pods often wait for room. Only those that no node could ever take show a fault. */
function checkScheduling(host: ExaminedHost): void {
  const { facts } = host;
  const nodes = facts.rows("nodes");
  const notReady = nodes.flatMap(([name, ready]) => (ready === "True" || name === facts.name ? [] : name!));
  if (notReady.length > 0)
    host.warn(`Other nodes are not Ready: ${notReady.slice(0, 5).join(", ")}. Run \`sudo quorum-lab diagnose\` there.`);
  if (nodes.some(([name, , taints = ""]) => name === facts.name && taints.includes("node.kubernetes.io/unschedulable")))
    host.warn("This node is cordoned.");
  const sum = (quantities = ""): number =>
    quantities.split(" ").reduce((total, one) => total + Number(parseQuantity(one)?.nanos ?? 0), 0);
  const pending = facts.rows("pending-pods").filter(([, owner, , , message]) => owner !== "" && message !== "");
  const taints = new Set(
    nodes
      .flatMap(([, , keys = ""]) => keys.split(" "))
      .filter((key) => !/^node-role\.|^node\.kubernetes\.io\/(?!unschedulable)/.test(key)),
  );
  const isEveryNodeTainted = nodes.length > 0 && !taints.has("") && taints.size > 0;
  for (const [pod = "", , cpu, memory, message = ""] of pending) {
    const tooLarge = (
      [
        ["CPU", cpu, 3],
        ["memory", memory, 4],
      ] as const
    ).find(([, wanted, column]) => nodes.length > 0 && nodes.every((node) => sum(wanted) > sum(node[column])));
    const common = {
      link: "controllers",
      id: "pods-unschedulable",
      evidence: [{ file: `pod ${pod}`, text: message.slice(0, 300) }],
    } as const;
    if (tooLarge !== undefined)
      return host.report({
        ...common,
        summary: `The scheduler cannot place the pod ${pod}: its ${tooLarge[0]} request of ${tooLarge[1]!} is more than any node has.`,
        place: `resources.requests of pod ${pod}`,
        fix: [step("Lower the request in the pod's workload. A CPU request without the unit `m` counts whole cores.")],
      });
    if (isEveryNodeTainted && /taint|unschedulable/.test(message) && !/Insufficient|affinity/.test(message))
      return host.report({
        ...common,
        summary: `The scheduler cannot place pods, because every node is tainted or cordoned: ${[...taints].join(", ")}.`,
        place: `the taint ${[...taints][0]!}`,
        fix: [
          step(
            "List the taints. Remove a taint with `kubectl taint nodes NODE KEY-`, or run `kubectl uncordon NODE`.",
            "kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints[*].key",
          ),
        ],
      });
  }
  if (pending.length > 0)
    host.warn(
      `The scheduler has found no node for ${pending[0]![0]!}${pending.length > 1 ? ` and ${pending.length - 1} more` : ""}. See \`kubectl describe pod\`.`,
    );
}
