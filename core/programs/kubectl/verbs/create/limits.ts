/** `kubectl create poddisruptionbudget`, `quota` and `priorityclass`. */
import { flag } from "../../command.ts";
import { KubectlError } from "../../failures.ts";
import { filled } from "../../objects/json.ts";
import { amountsOf } from "../flags.ts";
import { generator } from "./generator.ts";

export const budget = generator({
  name: "poddisruptionbudget",
  aliases: ["pdb"],
  type: ["policy/v1", "PodDisruptionBudget"],
  short: "Create a pod disruption budget",
  flags: [
    flag.string("selector", "label selector for the pods that the budget covers"),
    flag.string("min-available", "the minimum number or percentage of available pods"),
    flag.string("max-unavailable", "the maximum number or percentage of unavailable pods"),
  ],
  make({ flags }) {
    const [selector, least, missing] = [
      flags.string("selector"),
      flags.string("min-available"),
      flags.string("max-unavailable"),
    ];
    if (selector === "") throw new KubectlError("a selector must be specified");
    if (least === "" && missing === "")
      throw new KubectlError("one of min-available or max-unavailable must be specified");
    if (least !== "" && missing !== "")
      throw new KubectlError("min-available and max-unavailable cannot be both specified");
    const amount = least + missing;
    if (!/^\d+%?$/.test(amount))
      throw new KubectlError(`invalid format specified for ${least === "" ? "max-unavailable" : "min-available"}`);
    const labels = selector.split(",").map((one) => /^([^=!\s]+)\s*==?\s*([^=\s]*)$/.exec(one.trim())?.slice(1));
    if (labels.includes(undefined))
      throw new KubectlError(
        "this kubectl supports only selectors of the form label=value here; use a manifest for others",
      );
    const spec = {
      [least === "" ? "maxUnavailable" : "minAvailable"]: amount.endsWith("%") ? amount : Number(amount),
      selector: { matchLabels: Object.fromEntries(labels as [string, string][]) },
    };
    return { spec, status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 } };
  },
});

export const quota = generator({
  name: "quota",
  aliases: ["resourcequota"],
  type: ["v1", "ResourceQuota"],
  short: "Create a resource quota",
  flags: [
    flag.strings("hard", "resource=quantity"),
    flag.strings("scopes", "the scopes that select the pods that the quota covers"),
  ],
  make: ({ flags }) => ({
    spec: filled({ hard: amountsOf(flags.strings("hard")), scopes: flags.strings("scopes") }),
    status: {},
  }),
});

export const priorityClass = generator({
  name: "priorityclass",
  aliases: ["pc"],
  type: ["scheduling.k8s.io/v1", "PriorityClass"],
  short: "Create a priority class",
  flags: [
    flag.int("value", 0, "the priority value"),
    flag.bool("global-default", "use as the default for pods without a priority class"),
    flag.string("description", "a description of the priority class"),
    flag.string("preemption-policy", "PreemptLowerPriority or Never", { default: "PreemptLowerPriority" }),
  ],
  make: ({ flags }) =>
    filled({
      description: flags.string("description"),
      globalDefault: flags.bool("global-default"),
      preemptionPolicy: flags.string("preemption-policy"),
      value: flags.int("value"),
    }),
});
