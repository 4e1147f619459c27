/** Parses --feature-gates (comma-separated NAME=BOOL, pkg/featuregate) and the older flags that became gates. */
import { BETA_GATES } from "../../etcd/server/options.ts";
import { featureGates, gateFlags } from "./flag-table.ts";
import { ValueError, parseBool } from "./values.ts";
import { isSince37 } from "../../base/platform/etcd-versions.ts";

/** @throws ValueError with etcd's message */
export function parseGates(text: string): ReadonlyMap<string, boolean> {
  const given = new Map<string, boolean>();
  for (const item of text.split(",")) {
    if (item === "") continue;
    const equals = item.indexOf("=");
    const name = (equals < 0 ? item : item.slice(0, equals)).trim();
    if (equals < 0) throw new ValueError(`missing bool value for ${name}`);
    const value = item.slice(equals + 1).trim();
    try {
      given.set(name, parseBool(value));
    } catch (error) {
      throw new ValueError(
        `invalid value of ${name}=${value}, err: strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`,
        { cause: error },
      );
    }
  }
  for (const name of given.keys()) {
    if (!(name in featureGates) && name !== "AllAlpha" && name !== "AllBeta")
      throw new ValueError(`unrecognized feature gate: ${name}`);
  }
  return given;
}

interface Values {
  text(name: string): string;
  bool(name: string): boolean;
  isSet(name: string): boolean;
}

/** The effective values of all gates. @throws ValueError with etcd's message */
export function gatesOf(values: Values, version: string): Record<string, boolean> {
  const gates: Record<string, boolean> = { ...featureGates, ...(!isSince37(version) && { FastLeaseKeepAlive: false }) };
  const given = parseGates(values.text("feature-gates"));
  for (const [group, members] of [
    ["AllAlpha", Object.keys(gates).filter((name) => !BETA_GATES.includes(name))],
    ["AllBeta", BETA_GATES],
  ] as const) {
    const value = given.get(group);
    // a gate that is set explicitly overrides its group
    if (value !== undefined) for (const name of members) if (!given.has(name)) gates[name] = value;
  }
  for (const [name, value] of given) if (name in gates) gates[name] = value;
  for (const [flag, gate] of Object.entries(gateFlags)) {
    if (!values.isSet(flag)) continue;
    if (values.text("feature-gates").includes(gate)) {
      const gated = `--feature-gates=${gate}=${gates[gate]}`;
      throw new ValueError(
        `cannot specify both flags: --${flag}=${values.bool(flag)} and ${gated} at the same time, please just use ${gated}`,
      );
    }
    gates[gate] = values.bool(flag);
  }
  if (gates.LeaseCheckpointPersist && !gates.LeaseCheckpoint)
    throw new ValueError("enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint");
  return gates;
}
