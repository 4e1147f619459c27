/**
 * Every flag, config file key and feature gate either changes the member's settings, is rejected by name, or causes a
 * warning that names it.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { afterAll, describe, expect, it } from "vitest";
import { parseFlags } from "./flag-set.ts";
import { featureGates, type FlagKind, type FlagSpec, flagTable } from "./flag-table.ts";
import { ineffectiveFlags } from "./ineffective-flags.ts";
import { logSettings } from "./log-settings.ts";
import { FlagValues, settingsOf } from "./settings.ts";
import { readConfigFile } from "./sources.ts";

/** Flags that do not affect the settings. */
const WITHOUT_SETTING: Readonly<Record<string, string>> = {
  version: "prints the version instead of starting a member",
  "config-file": "selects where the values come from",
  "socket-reuse-address": "SO_REUSEADDR is set with either value, as in etcd",
};

const BY_KIND: Partial<Record<FlagKind, string>> = {
  uint: "7",
  int: "7",
  uint32: "7",
  duration: "7s",
  urls: "http://127.0.0.1:7",
  origins: "http://127.0.0.1:7",
  gates: "InitialCorruptCheck=true",
  minor: "3.6",
  "v2-stage": "gone",
  "cluster-state": "existing",
  fallback: "proxy",
};

const BY_NAME: Readonly<Record<string, string>> = {
  "election-timeout": "2000",
  "auto-compaction-mode": "revision",
  "auto-compaction-retention": "7",
  "tls-min-version": "TLS1.3",
  "tls-max-version": "TLS1.3",
  logger: "capnslog",
  "log-level": "warn",
  "log-format": "console",
  "log-rotation-config-json": '{"maxsize": 7}',
  metrics: "extensive",
};

/** Flags that take effect only together with others, as in etcd. The first match counts. */
const COMPANIONS: readonly (readonly [RegExp, Readonly<Record<string, string>>])[] = [
  [/^listen-client-urls$/, { "advertise-client-urls": "http://localhost:2379" }],
  [/^auto-compaction-mode$/, { "auto-compaction-retention": "1" }],
  [/distributed-tracing-/, { "enable-distributed-tracing": "true" }],
  [/compact-hash-check-time$/, { "feature-gates": "CompactHashCheck=true" }],
  [/lease-checkpoint-persist$/, { "feature-gates": "LeaseCheckpoint=true" }],
  [/^enable-log-rotation$/, { "log-outputs": "etcd.log" }],
  [/^log-rotation-config-json$/, { "log-outputs": "etcd.log", "enable-log-rotation": "true" }],
  [/^discovery-srv/, { "discovery-srv": "example.test" }],
  [/^discovery-/, { "discovery-endpoints": "127.0.0.1:7", "discovery-token": "token" }],
];

function otherValue({ name, kind, initial }: FlagSpec): string {
  return BY_NAME[name] ?? BY_KIND[kind] ?? (kind === "bool" ? String(initial !== "true") : "other");
}

const runsWith = (values: FlagValues): unknown => [settingsOf(values), logSettings(values)];

type Outcome = "works" | "refused" | "warns" | "silently ignored";

function outcomeOf(name: string, given: ReadonlyMap<string, string>): Outcome {
  const companions = Object.entries(COMPANIONS.find(([pattern]) => pattern.test(name))?.[1] ?? {});
  const values = new FlagValues(new Map([...companions, ...given]));
  try {
    runsWith(values);
  } catch (error) {
    expect((error as Error).message).toContain(`--${name}`);
    return "refused";
  }
  if (ineffectiveFlags(values, settingsOf(values).gates).some(({ flag }) => flag === `--${name}`)) return "warns";
  if (flagTable.get(name)!.deprecated?.includes("ignoring user input") === true) return "warns";
  return isDeepStrictEqual(runsWith(values), runsWith(new FlagValues(new Map(companions))))
    ? "silently ignored"
    : "works";
}

const outcomeOfFlag = (name: string, value: string): Outcome =>
  outcomeOf(name, parseFlags([`--${name}=${value}`]).values);
const flags = [...flagTable.values()].filter(({ name }) => !(name in WITHOUT_SETTING));

describe("on the command line", () => {
  it.each(flags)("--$name is not silently ignored", (spec) => {
    expect(outcomeOfFlag(spec.name, otherValue(spec))).not.toBe("silently ignored");
  });

  it.each([
    ["backend-bbolt-freelist-type", "array"],
    ["experimental-backend-bbolt-freelist-type", "array"],
    ["metrics", "extended"],
    ["config", "/etc/etcd/etcd.conf.yml"],
    ["feature-gates", "AllBeta=false"],
    ["experimental-txn-mode-write-with-shared-buffer", "false"],
  ])("--%s=%s still starts a member, with a warning", (name, value) => {
    expect(outcomeOfFlag(name, value)).toBe("warns");
  });

  it("default values, as in etcd's sample config file, cause no warning", () => {
    const values = new FlagValues(
      parseFlags(["--proxy-failure-wait=5000", "--backend-bbolt-freelist-type=map", "--metrics=basic"]).values,
    );
    expect(ineffectiveFlags(values, settingsOf(values).gates)).toEqual([]);
  });
});

describe("in a config file", () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-every-flag-"));
  afterAll(() => rmSync(directory, { recursive: true }));

  /** The value as written in a config file. */
  function typed(spec: FlagSpec): unknown {
    const text = otherValue(spec);
    if (/^(log-outputs|cipher-suites|.*-allowed-.*)$/.test(spec.name)) return [text];
    if (spec.kind === "duration") return 7e9;
    return ["bool", "uint", "int", "uint32"].includes(spec.kind) ? JSON.parse(text) : text;
  }

  it.each(flags)("$name is not silently ignored", async (spec) => {
    const path = join(directory, "etcd.conf.yml");
    writeFileSync(path, JSON.stringify({ [spec.name]: typed(spec) }));
    const { values, notes } = await readConfigFile(path);
    if (values.size === 0) expect(notes).toMatchObject([{ level: "warn", fields: { setting: spec.name } }]);
    else expect(outcomeOf(spec.name, values)).not.toBe("silently ignored");
  });
});

describe("feature gates", () => {
  const sources = ["core/etcd/server", "core/programs/etcd"]
    .flatMap((directory) =>
      readdirSync(directory, { recursive: true, encoding: "utf8" }).map((name) => join(directory, name)),
    )
    .filter((path) => path.endsWith(".ts") && !/(\.test|feature-gates|ineffective-flags)\.ts$/.test(path))
    .map((path) => readFileSync(path, "utf8"))
    .join("");

  // the settings carry all gates, so a changed setting would prove nothing
  it.each(Object.entries(featureGates))("%s is read by the member, or causes a warning", (gate, initial) => {
    const isRead = new RegExp(`gates\\.${gate}\\b`).test(sources);
    expect(outcomeOfFlag("feature-gates", `LeaseCheckpoint=true,${gate}=${!initial}`)).toBe(isRead ? "works" : "warns");
  });

  it("a repeated --feature-gates adds to the earlier ones, as in etcd", () => {
    const { values } = parseFlags([
      "--feature-gates=InitialCorruptCheck=true,PriorityRequest=true",
      "--feature-gates=CompactHashCheck=true,PriorityRequest=false",
    ]);
    expect(settingsOf(new FlagValues(values)).gates).toMatchObject({
      InitialCorruptCheck: true,
      CompactHashCheck: true,
      PriorityRequest: false,
    });
  });
});
