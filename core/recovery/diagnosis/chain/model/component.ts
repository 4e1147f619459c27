/** One program of the control plane: its settings, and what was seen of it. */
import { posix } from "node:path";
import { parseGoYaml } from "../../../../base/platform/yaml-value.ts";
import { serviceEnvironment } from "../../../../base/systemd/environment.ts";
import { expandWords, parseUnit, UnitFileError } from "../../../../base/systemd/unit-file.ts";
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { at, listAt, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import {
  commandSettings,
  documentSettings,
  flagsOf,
  type Mount,
  mountsOf,
  pathOnHost,
} from "../../../configuration/index.ts";
import { type Answer, webAnswer, works } from "./answers.ts";
import { type HostFacts, type TextFile, type Unit, wholeWord } from "./host-facts.ts";
import { beforeLastExit, journalOf, type LogLine, logOf, recent } from "./log-lines.ts";

export const CONTROL_PLANE = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;
export type ComponentName =
  | (typeof CONTROL_PLANE)[number]
  | "runtime"
  | "kubelet"
  | "haproxy"
  | "keepalived"
  | "kube-vip";

/** Each can begin a sentence. */
const TITLES: Readonly<Record<ComponentName, string>> = {
  runtime: "The container runtime",
  kubelet: "The kubelet",
  etcd: "etcd",
  "kube-apiserver": "The API server",
  "kube-controller-manager": "The controller manager",
  "kube-scheduler": "The scheduler",
  haproxy: "HAProxy",
  keepalived: "keepalived",
  "kube-vip": "kube-vip",
};

/** Inside a sentence. */
export const titleOf = (name: ComponentName): string => TITLES[name].replace(/^The /, "the ");

const OWN_FILES: Partial<Record<ComponentName, string>> = {
  runtime: "/etc/containerd/config.toml",
  haproxy: "/etc/haproxy/haproxy.cfg",
  keepalived: "/etc/keepalived/keepalived.conf",
};
/** A container that is younger may not have reached the error with which it keeps exiting. */
const YOUNG_MS = 30_000;

export interface Parsed extends TextFile {
  readonly value: unknown;
  /** of the parser; "" if the file is valid YAML */
  readonly error: string;
}

export function parsedYaml(file: TextFile): Parsed {
  try {
    return { ...file, value: parseGoYaml(file.text), error: "" };
  } catch (error) {
    return { ...file, value: undefined, error: (error as Error).message };
  }
}

export interface Container {
  readonly id: string;
  readonly isRunning: boolean;
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly exitCode: number;
  /** such as "OOMKilled" or "StartError" */
  readonly reason: string;
  readonly message: string;
  readonly logPath: string;
}

export class Component {
  readonly flags = new Map<string, string>();
  /** every file that configures it; a later file overrides an earlier file */
  readonly files: TextFile[] = [];
  /** the content of its configuration file */
  readonly config: Parsed | undefined;
  /** the first word of its command */
  readonly program: string;
  readonly mounts: readonly Mount[];
  /** newest first */
  readonly containers: readonly Container[];

  /** It has either a manifest or a unit. */
  constructor(
    private readonly facts: HostFacts,
    readonly name: ComponentName,
    readonly manifest: Parsed | undefined,
    readonly unit: Unit | undefined,
  ) {
    const container = listAt(manifest?.value, "spec.containers")[0];
    const { words, variables } = manifest === undefined ? this.unitCommand(unit!) : podCommand(container);
    if (manifest !== undefined) this.files.push(manifest);
    this.program = words[0] ?? "";
    this.mounts = mountsOf(manifest?.value, container);
    const ofEtcd = name === "etcd" ? commandSettings("", words, variables)[0]?.flags : undefined;
    for (const [flag, value] of ofEtcd ?? flagsOf(words)) this.flags.set(flag, value);
    const path = this.pathOf("config") ?? this.pathOf("config-file") ?? OWN_FILES[name];
    const config = path === undefined ? undefined : facts.file(path);
    if (config !== undefined) this.files.unshift(config);
    this.config = config && !(name in OWN_FILES) ? parsedYaml(config) : undefined;
    for (const [flag, value] of documentSettings("", this.config?.value)[0]?.flags ?? []) this.flags.set(flag, value);
    this.containers = manifest === undefined ? [] : facts.seen.all("container", name).map(containerOf);
  }

  get title(): string {
    return TITLES[this.name];
  }

  /** @returns undefined if the runtime could not be asked */
  get runs(): boolean | undefined {
    if (this.unit !== undefined) return this.unit.isActive;
    return this.facts.seen.first("pods")?.status === 0 ? this.containers.some((one) => one.isRunning) : undefined;
  }

  /** The best answer of its health endpoint. */
  get health(): Answer | undefined {
    const answers = this.facts.seen.all("health", this.name).map(webAnswer);
    return answers.find(works) ?? answers.find(({ status }) => status > 0) ?? answers[0];
  }

  get state(): "working" | "failing" | "unknown" {
    const { health, runs } = this;
    if (this.unit?.isActive === false) return "failing";
    if (health === undefined) return runs === false ? "failing" : "unknown";
    // Another program can have the port.
    if (works(health)) return this.name !== "etcd" || health.body.includes('"health"') ? "working" : "failing";
    if (health.failure !== "unauthorized" && health.failure !== "forbidden") return "failing";
    // It refuses anonymous requests.
    const asAdmin = this.facts.seen.first("server", URL.parse(health.target)?.host ?? "");
    return asAdmin === undefined ? "unknown" : asAdmin.status === 0 ? "working" : "failing";
  }

  get isStarting(): boolean {
    const container = this.lastContainer;
    return container?.isRunning === true && this.facts.now - container.startedAt < YOUNG_MS;
  }

  /** The container whose end explains a failure. */
  get lastContainer(): Container | undefined {
    const [newest, before] = this.containers;
    const isYoung = newest?.isRunning === true && this.facts.now - newest.startedAt < YOUNG_MS;
    const isRestart = posix.dirname(before?.logPath ?? "") === posix.dirname(newest?.logPath ?? "");
    // etcd exits with 0 when it learns that it was removed.
    const hasFailed =
      before !== undefined && (before.exitCode !== 0 || before.finishedAt - before.startedAt < YOUNG_MS);
    return isYoung && isRestart && hasFailed ? before : newest;
  }

  /** What it has logged about its present state. */
  get log(): LogLine[] {
    const { facts, unit, lastContainer } = this;
    if (unit !== undefined) {
      const journal = journalOf(facts, unit.name);
      const last = beforeLastExit(journal);
      return unit.isActive ? [...recent(facts, last, YOUNG_MS), ...recent(facts, journal)] : last;
    }
    if (lastContainer?.isRunning === false) return logOf(facts, lastContainer.logPath);
    if (this.runs !== undefined) return recent(facts, logOf(facts, lastContainer?.logPath ?? ""));
    const newest = facts.seen.all("log").find(({ title }) => title[1]?.includes(`/${this.name}/`));
    return logOf(facts, newest?.title[1] ?? "");
  }

  /** @param key in its configuration file, for the kubelet's settings that have both forms */
  setting(flag: string, key?: string): string | undefined {
    const value = key === undefined ? undefined : at(this.config?.value, key);
    return this.flags.get(flag) ?? (["string", "number", "boolean"].includes(typeof value) ? String(value) : undefined);
  }

  /** The host's path of the file that a setting names. */
  pathOf(flag: string, key?: string): string | undefined {
    const value = this.setting(flag, key);
    return value?.startsWith("/") ? pathOnHost(value, this.mounts) : undefined;
  }

  /** The line that sets it, or else the main file. */
  lineOf(flag: string, key?: string): Evidence {
    const variable = `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`;
    const names = this.flags.has(flag) ? [`--${flag}`, variable, flag] : [key?.split(".").at(-1) ?? flag];
    const found = names.map((name) => this.facts.linesWith(this.files, wholeWord(name)).at(-1)).find(Boolean);
    return found ?? this.facts.about(this.files[0]?.file ?? this.name, `It does not set ${key ?? `--${flag}`}.`);
  }

  private unitCommand({ files: [main, ...dropIns] }: Unit): Command {
    if (main === undefined) return NO_COMMAND;
    this.files.push(main, ...dropIns);
    try {
      const unit = parseUnit(main.text, ...dropIns.map(({ text }) => text));
      const { variables, read } = serviceEnvironment(unit, (path) => [this.facts.file(path) ?? []].flat());
      this.files.push(...read.map((path) => this.facts.file(path)!));
      // The parser leaves the first word alone, but Debian's unit starts `$DAEMON`.
      return { words: expandWords(["", ...unit.command], variables).slice(1), variables };
    } catch (error) {
      if (error instanceof UnitFileError) return NO_COMMAND;
      throw error;
    }
  }
}

interface Command {
  readonly words: readonly string[];
  readonly variables: Readonly<Record<string, string>>;
}

const NO_COMMAND: Command = { words: [], variables: {} };

const podCommand = (container: unknown): Command => ({
  words: [...listAt(container, "command"), ...listAt(container, "args")].filter((word) => typeof word === "string"),
  variables: {},
});

function containerOf({ title, lines }: { title: readonly string[]; lines: readonly string[] }): Container {
  const field = (name: string): string =>
    /: "?(.*?)"?,?$/.exec(lines.find((line) => line.trimStart().startsWith(`"${name}":`)) ?? "")?.[1] ?? "";
  return {
    id: title[2]?.slice(0, 13) ?? "",
    isRunning: field("state") === "CONTAINER_RUNNING",
    startedAt: Date.parse(field("startedAt")),
    finishedAt: Date.parse(field("finishedAt")),
    exitCode: Number(field("exitCode")),
    reason: field("reason"),
    message: field("message"),
    logPath: field("logPath"),
  };
}

/** Of a static pod; "" if the manifest is invalid. */
export const podNameOf = ({ value }: Parsed): string => textAt(value, "metadata.name");
