import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate } from "../verdict.ts";

const evaluate: Evaluate = (args, eyes) => {
  const [host, name] = [args.text("host"), args.text("unit")];
  const unit = eyes.unit(host, name);
  if (unit === undefined) return Promise.resolve(bad(`${host} has no unit ${name}`));
  return Promise.resolve(
    all(
      [
        args.has("is") && unit.activity !== args.text("is") ? bad(`${name} on ${host} is ${unit.activity}; it should be ${args.text("is")}`) : undefined,
        args.has("enabled") && unit.enabled !== args.flag("enabled")
          ? bad(`${name} on ${host} is ${unit.enabled ? "enabled, so it starts" : "disabled, so it does not start"} at boot`)
          : undefined,
      ],
      `${name} on ${host} is ${unit.activity}${args.has("enabled") ? ` and ${unit.enabled ? "enabled" : "disabled"}` : ""}`,
    ),
  );
};

export const kind: CheckKind = { name: "service", takes: { host: "host!", unit: "text!", is: "text", enabled: "boolean" }, evaluate };
