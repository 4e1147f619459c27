/** Directories of backups for tests. */
import { mkdirSync, mkdtempSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { DAY_MS, HOUR_MS } from "../../findings/thresholds.ts";
import { TestBackups, type Write } from "./backups.ts";
import { put } from "./writes.ts";

/** 02:00 UTC on a day of January 2030, whose 7th is a Monday. */
export const night = (day: number): number => Date.parse("2029-12-31T02:00:00Z") + day * DAY_MS;
export const morning = (day: number): number => night(day) + 2 * HOUR_MS;

export interface ClusterState {
  /** the newest timestamp in the data; without it, the data is not that of Kubernetes */
  readonly at?: number;
  /** the creation time of one more object, which is among the last writes */
  readonly strayAt?: number;
  readonly revision: number;
  readonly uid?: string;
  readonly objects?: number;
  readonly events?: number;
  /** peer URLs by member ID */
  readonly members?: Readonly<Record<string, string>>;
}

/** The content of each file, with or without a modification time. */
export type DatedFiles = Readonly<Record<string, Buffer | string | readonly [Buffer | string, number]>>;

export class TestSeries extends TestBackups {
  /** @param defaultMs the modification time of a file for which none is given */
  constructor(private readonly defaultMs = night(10) + 5000) {
    super();
  }

  /** @param state its revision must leave room for the writes of its objects */
  async bytes({
    at,
    strayAt,
    revision,
    uid = "ours",
    objects = 0,
    events = 0,
    members,
  }: ClusterState): Promise<Buffer> {
    const many = (count: number, write: (index: number) => Write): Write[] =>
      Array.from({ length: count }, (_, index) => write(index));
    const writes: Write[] =
      at === undefined
        ? many(objects, (index) => [`/app/${index}`, "1"])
        : [
            put("Namespace", "default"),
            put("Namespace", "kube-system", { metadata: { uid } }),
            ...many(objects, (index) => put("ConfigMap", `default/c${index}`)),
            ...many(events, (index) => [`/registry/events/default/e${index}`, '{"apiVersion":"v1","kind":"Event"}']),
          ];
    const renewal: Write =
      at === undefined
        ? ["/app/clock", "1"]
        : put("Lease", "kube-system/leader", { spec: { renewTime: new Date(at).toISOString() } });
    const stray =
      strayAt === undefined
        ? []
        : [put("ConfigMap", "default/stray", { metadata: { creationTimestamp: new Date(strayAt).toISOString() } })];
    const entries = Object.entries(members ?? {}).map(([id, url]) => [id, JSON.stringify({ peerURLs: [url] })]);
    const path = await this.snapshot(
      [...writes, ...many(revision - 1 - writes.length - stray.length, () => renewal), ...stray],
      members && { buckets: { members: Object.fromEntries(entries) as Record<string, string> } },
    );
    return readFileSync(path);
  }

  /** The backup of that night, whose revision grows from night to night. */
  async nightly(day: number, state: Partial<ClusterState> = {}): Promise<readonly [Buffer, number]> {
    const { at = night(day) } = state;
    return [await this.bytes({ at, revision: 200 + day, ...state }), night(day) + 5000];
  }

  /** etcd-DAY.db for each day. */
  async nights(days: readonly number[], state: Partial<ClusterState> = {}): Promise<DatedFiles> {
    const files = days.map(async (day) => [`etcd-${day}.db`, await this.nightly(day, state)] as const);
    return Object.fromEntries(await Promise.all(files));
  }

  /** @param root an existing directory to add the files to @returns its path */
  write(files: DatedFiles, root = mkdtempSync(join(this.directory, "series-"))): string {
    for (const [name, file] of Object.entries(files)) {
      const [content, modifiedMs = this.defaultMs] = typeof file === "string" || Buffer.isBuffer(file) ? [file] : file;
      const path = join(root, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
      utimesSync(path, modifiedMs / 1000, modifiedMs / 1000);
    }
    return root;
  }
}
