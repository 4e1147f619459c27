/** `kubectl autoscale`: creates a HorizontalPodAutoscaler. */
import { canonicalQuantity } from "../../../kubernetes/schema/quantity.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { KubectlError, throwAll } from "../failures.ts";
import { filled, type Json } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { emptyMetadata } from "./create/generator.ts";
import { FILE_FLAGS, manager } from "./flags.ts";
import { create } from "./write.ts";

/** The units of a plain number. */
const UNITS = { cpu: "m", memory: "Mi" } as const;

/** @param text a percentage of the request, or a quantity */
function targetOf(resource: keyof typeof UNITS, text: string): Json {
  if (text.endsWith("%")) {
    const percent = text.slice(0, -1);
    if (!/^\d+$/.test(percent)) throw new KubectlError(`invalid percentage value: ${percent}`);
    return { averageUtilization: Number(percent), type: "Utilization" };
  }
  const averageValue = canonicalQuantity(/^[\d.]+$/.test(text) ? text + UNITS[resource] : text);
  if (averageValue === undefined) throw new KubectlError(`invalid resource ${resource} value: ${text}`);
  return { averageValue, type: "AverageValue" };
}

/** The parts of the autoscaler that depend on its API version. */
function goalOf(session: Session): { readonly apiVersion: string; readonly spec: Json; readonly status: Json } {
  const { flags } = session;
  const percent = flags.int("cpu-percent");
  if (!session.has("autoscaleV2") && !flags.changed("cpu") && !flags.changed("memory"))
    return {
      apiVersion: "autoscaling/v1",
      spec: percent >= 0 ? { targetCPUUtilizationPercentage: percent } : {},
      status: { currentReplicas: 0, desiredReplicas: 0 },
    };
  if (percent > 0 && flags.string("cpu") !== "")
    throw new KubectlError("--cpu-percent and --cpu are mutually exclusive");
  const metrics = (["cpu", "memory"] as const).flatMap((name) => {
    const text = name === "cpu" && percent > 0 ? `${percent}%` : flags.string(name).trim();
    return text === "" ? [] : { resource: { name, target: targetOf(name, text) }, type: "Resource" };
  });
  return {
    apiVersion: "autoscaling/v2",
    spec: filled({ metrics }),
    status: { currentMetrics: null, desiredReplicas: 0 },
  };
}

export const autoscale: KubectlCommand = {
  name: "autoscale",
  use: "(-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY]",
  short: "Scale the number of pods automatically with the load",
  examples: ["kubectl autoscale deployment web --min=2 --max=10", "kubectl autoscale deployment web --max=5 --cpu=80%"],
  required: ["max"],
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-autoscale"),
    flag.int("min", -1, "the minimum number of pods"),
    flag.int("max", -1, "the maximum number of pods"),
    flag.string("cpu", "the target CPU usage: a percentage of the request, such as 70%, or a quantity, such as 500m"),
    flag.string("memory", "the target memory usage: a percentage of the request, or a quantity, such as 200Mi"),
    flag.int("cpu-percent", -1, "the target CPU usage, as a percentage of the request", { hidden: true }),
    flag.string("name", "the autoscaler's name; defaults to the name of the target"),
  ],
  run: async (session) => {
    const { flags } = session;
    if (flags.changed("cpu-percent") && session.has("cpuPercentDeprecated"))
      session.warn(
        "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).\n",
      );
    const [min, max] = [flags.int("min"), flags.int("max")];
    if (max < 1) throw new KubectlError(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
    if (max < min)
      throw new KubectlError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
    const { apiVersion, spec, status } = goalOf(session);
    const { infos, errors } = await selectedObjects(session);
    const print = resultPrinter(session);
    const mapping = await session.discovery.kind(apiVersion, "HorizontalPodAutoscaler", "");
    for (const { mapping: scaled, namespace, name, object } of infos) {
      if (!scaled.subresources.includes("scale"))
        throw new KubectlError(
          `cannot autoscale a ${scaled.kind}: could not find scale subresource for ${scaled.group}/${scaled.version}, Resource=${scaled.plural} in discovery information`,
        );
      const made = {
        apiVersion,
        kind: mapping.kind,
        metadata: {
          ...emptyMetadata(session),
          name: flags.string("name") || name,
          ...(session.namespaceGiven && { namespace }),
        },
        spec: {
          maxReplicas: max,
          ...(min > 0 && { minReplicas: min }),
          scaleTargetRef: { apiVersion: object.apiVersion, kind: scaled.kind, name },
          ...spec,
        },
        status,
      };
      if (dryRunOf(session) === "client") print(mapping, made, "created");
      else print(mapping, await create(session, mapping, namespace, made), "autoscaled");
    }
    throwAll(errors);
    return undefined;
  },
};
