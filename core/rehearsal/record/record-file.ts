/**
 * Stores the settings and results of one backup's rehearsals. The file has no data of the backup: only hashes stand for the
 * database, the cluster and a namespace. Each change reads the file first, because another tab or process may share it.
 */
import { hash, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { goError } from "../../base/platform/errno-text.ts";
import { InputError } from "../../base/platform/input-text.ts";
import { readVersionedJson } from "../../base/platform/node/input-file.ts";
import { renameSync } from "../../base/platform/node/rename.ts";
import { LaterFormatError } from "../../base/platform/versioned-json.ts";
import { finite, listUpTo, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { DEFAULT_SETTINGS, type RehearsalSettings, rehearsalSettings } from "../../contract/rehearsal/commands.ts";
import { SCENARIOS } from "../../contract/rehearsal/state.ts";
import type { RehearsalSubject } from "../../recovery/cluster-profile/index.ts";
import { isSystemError } from "../../recovery/etcd-files/index.ts";
import { newestResults, type RecordedResult, RESULTS_MAX } from "./results.ts";

const VERSION = 1;
const OUTPUT_NOT_KEPT = "Its output was not kept, because it can quote your data.";

const label = textUpTo(500);
const storedResult = v.object({
  scenario: v.picklist(SCENARIOS),
  mode: v.picklist(["auto", "manual"]),
  basis: label,
  passed: v.boolean(),
  points: finite,
  seconds: finite,
  finishedAt: v.pipe(
    label,
    v.check((text) => Number.isFinite(Date.parse(text)), "a time"),
  ),
  steps: listUpTo(v.object({ id: label, title: label, seconds: finite, passed: v.boolean() }), 100),
  checks: listUpTo(v.object({ id: label, name: label, passed: v.boolean() }), 100),
});
const schema = v.object({
  version: v.literal(VERSION),
  /** Its namespace is a hash. */
  settings: rehearsalSettings,
  /** wall ms; 0 if the user has applied no settings */
  appliedAt: finite,
  inherited: v.boolean(),
  /** the hash of the namespace that was chosen as typical, once it has a result */
  rehearsedNamespace: label,
  results: listUpTo(storedResult, RESULTS_MAX),
});
type Stored = Infer<typeof schema>;

const EMPTY: Stored = {
  version: VERSION,
  settings: DEFAULT_SETTINGS,
  appliedAt: 0,
  inherited: false,
  rehearsedNamespace: "",
  results: [],
};

export interface RehearsalRecord {
  readonly settings: RehearsalSettings;
  /** The settings were applied to another backup of the cluster. */
  readonly inherited: boolean;
  readonly rehearsedNamespace: string;
  /** newest first */
  readonly results: readonly RecordedResult[];
  /** why the file cannot be read or written; otherwise "" */
  readonly problem: string;
}

export class RecordFile {
  private readonly clusterPrefix: string;
  private readonly path: string;
  /** The tab shows these settings, so a later change for another backup must not replace them. */
  private readonly initial: Stored;
  private writeProblem = "";

  constructor(
    private readonly directory: string,
    private readonly subject: RehearsalSubject,
  ) {
    this.clusterPrefix = `${shortHash(subject.cluster || subject.database)}-`;
    this.path = join(directory, `${this.clusterPrefix}${shortHash(subject.database)}.json`);
    this.initial = this.fromOtherBackups();
  }

  read(): RehearsalRecord {
    const found = storedIn(this.path);
    const { settings, inherited, rehearsedNamespace, results } =
      found instanceof InputError ? this.initial : (found ?? this.initial);
    return {
      settings: { ...settings, namespace: this.namespaceOf(settings.namespace) },
      inherited,
      rehearsedNamespace: this.namespaceOf(rehearsedNamespace),
      results: results.map(recalled),
      problem: found instanceof InputError ? found.message : this.writeProblem,
    };
  }

  saveSettings(settings: RehearsalSettings, now: number): void {
    const namespace = this.hashOf(settings.namespace);
    this.change(() => ({ settings: { ...settings, namespace }, appliedAt: now, inherited: false }));
  }

  /** @param namespace the namespace that was chosen as typical; "" if the settings name it */
  saveResult(result: RecordedResult, namespace: string): void {
    this.change(({ results }) => ({
      results: newestResults([result, ...results.map(recalled)]).map(withoutData),
      ...(result.scenario === "deleted-namespace" &&
        namespace !== "" && { rehearsedNamespace: this.hashOf(namespace) }),
    }));
  }

  private change(changesTo: (stored: Stored) => Partial<Stored>): void {
    const found = storedIn(this.path);
    if (found instanceof LaterFormatError) return;
    const stored = found instanceof InputError ? this.initial : (found ?? this.initial);
    const draft = join(this.directory, `.${randomUUID()}`);
    try {
      mkdirSync(this.directory, { recursive: true, mode: 0o700 });
      writeFileSync(draft, `${JSON.stringify({ ...stored, ...changesTo(stored) })}\n`, { mode: 0o600, flush: true });
      if (found instanceof InputError) renameSync(this.path, `${this.path}.damaged`);
      renameSync(draft, this.path);
      this.writeProblem = "";
    } catch (error) {
      if (!isSystemError(error)) throw error;
      if (existsSync(draft)) rmSync(draft);
      this.writeProblem = `${this.path} cannot be written: ${goError(error)}`;
    }
  }

  /** The settings that were last applied to any backup of the cluster, without its results. */
  private fromOtherBackups(): Stored {
    const [newest] = namesIn(this.directory)
      .filter((name) => name.startsWith(this.clusterPrefix) && name.endsWith(".json"))
      .map((name) => storedIn(join(this.directory, name)))
      .flatMap((found) => (found === undefined || found instanceof InputError || found.appliedAt === 0 ? [] : found))
      .sort((a, b) => b.appliedAt - a.appliedAt);
    return newest === undefined
      ? EMPTY
      : { ...EMPTY, settings: newest.settings, appliedAt: newest.appliedAt, inherited: true };
  }

  /** The cluster's UID is not stored, so the file alone does not let anyone confirm a guessed name. */
  private hashOf(namespace: string): string {
    return namespace === "" ? "" : shortHash(`${this.subject.cluster}\0${namespace}`);
  }

  /** @returns "" if this backup lacks the namespace */
  private namespaceOf(hashed: string): string {
    return hashed === "" ? "" : (this.subject.namespaces.find((name) => this.hashOf(name) === hashed) ?? "");
  }
}

const shortHash = (text: string): string => hash("sha256", text).slice(0, 32);

function storedIn(path: string): Stored | InputError | undefined {
  try {
    return readVersionedJson(path, { version: VERSION, schema });
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

function namesIn(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch {
    // Nothing is stored there, and a write reports why.
    return [];
  }
}

/** A step's output and a check's reason can quote keys, names and values. Titles and names are fixed texts. */
function withoutData({ steps, checks, ...result }: RecordedResult): Stored["results"][number] {
  return {
    ...result,
    steps: steps.map(({ id, title, seconds, problem }) => ({ id, title, seconds, passed: problem === "" })),
    checks: checks.map(({ id, name, passed }) => ({ id, name, passed })),
  };
}

function recalled({ steps, checks, ...result }: Stored["results"][number]): RecordedResult {
  return {
    ...result,
    steps: steps.map(({ passed, ...step }) => ({ ...step, problem: passed ? "" : OUTPUT_NOT_KEPT })),
    checks: checks.map((check) => ({ ...check, reason: "" })),
  };
}
