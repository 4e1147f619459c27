/** What operators do to a recorded cluster, carried out with real etcd. Each action begins another history. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { seededRandom } from "../../core/base/platform/random.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { waitUntil } from "../deadline.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { crashImage, FLAGS, frozenFiles, type Image, type Recording, writeFiles } from "./recording.ts";
import { restore } from "./restored.ts";
import { type History, Workload } from "./workload.ts";

export interface Action {
  readonly name: string;
  /** the earliest moment at which the other members can be */
  readonly moment: number;
  /** of the affected members, by their positions in the cluster */
  readonly images: ReadonlyMap<number, Image>;
}

const WRITES = 25;
/** Not for writes to several members: on a busy computer, an election would leave their results unknown. */
export const QUICK_FLAGS = [...FLAGS, "--heartbeat-interval=20", "--election-timeout=200"];

export async function recordActions(recording: Recording): Promise<Action[]> {
  if (recording.cluster.members.length === 1)
    return [await wiped(recording, [0]), await forced(recording, 0, 4), await restored(recording, [0], 4, [])];
  return [
    await wiped(recording, [0]),
    await wiped(recording, [1, 2]),
    await wipedAndWaiting(recording, 2),
    await forced(recording, 0, 2),
    await forced(recording, 1, 4),
    await forced(recording, 2, 9),
    await restored(recording, [0, 1], 4, []),
    await restored(recording, [1, 2], 8, ["--initial-cluster-token=restored"]),
  ];
}

const namesOf = (positions: readonly number[]): string => positions.map((at) => `m${at + 1}`).join(" and ");
const wipe = ({ dataDir }: MemberProcess): void => rmSync(dataDir, { recursive: true, force: true });

/** A single member lists only itself, as on the first host of kubeadm. */
async function wiped(recording: Recording, positions: readonly number[]): Promise<Action> {
  const { members, initialCluster } = recording.cluster;
  const { plan, peerUrl } = members[positions[0]!]!;
  for (const at of positions) wipe(members[at]!);
  const images = await run(recording, positions, positions.length === 1 ? `${plan.name}=${peerUrl}` : initialCluster);
  return { name: `${namesOf(positions)} restarted empty`, moment: 1, images };
}

async function wipedAndWaiting({ cluster }: Recording, at: number): Promise<Action> {
  const member = cluster.members[at]!;
  wipe(member);
  await member.start(cluster.initialCluster, "new", QUICK_FLAGS);
  await waitUntil(
    () => member.lastOutput.includes("is starting a new election"),
    () => member.lastOutput,
    { timeoutMs: 60_000 },
  );
  const image = {
    files: frozenFiles(member),
    history: { changes: [], settings: [{ revision: 1, lines: [] }] },
    revision: 1,
  };
  await member.stop();
  return { name: `${namesOf([at])} restarted empty, and found no peer`, moment: 1, images: new Map([[at, image]]) };
}

async function forced(recording: Recording, at: number, moment: number): Promise<Action> {
  const { files, history } = recording.moments[moment]![at]!;
  writeFiles(recording.cluster.members[at]!.dataDir, files);
  const images = await run(recording, [at], recording.cluster.initialCluster, history, ["--force-new-cluster"]);
  return { name: `${namesOf([at])} forced at moment ${moment}`, moment, images };
}

async function restored(
  recording: Recording,
  positions: readonly number[],
  moment: number,
  flags: readonly string[],
): Promise<Action> {
  const { cluster, version, moments } = recording;
  const { files, history } = moments[moment]![0]!;
  const snapshot = join(cluster.directory, "backup.db");
  writeFileSync(snapshot, files.get("member/snap/db")!);
  for (const at of positions) {
    wipe(cluster.members[at]!);
    const all = [`--initial-cluster=${cluster.initialCluster}`, "--skip-hash-check", ...flags];
    await restore(version, snapshot, cluster.members[at]!, all);
  }
  const images = await run(recording, positions, cluster.initialCluster, history);
  return { name: `${namesOf(positions)} restored from moment ${moment}`, moment, images };
}

/** Starts the members on the files that they have, and writes to them. */
async function run(
  { cluster }: Recording,
  positions: readonly number[],
  initialCluster: string,
  origin?: History,
  flags: readonly string[] = [],
): Promise<Map<number, Image>> {
  const members = positions.map((at) => cluster.members[at]!);
  const client = new Client(connect(members[0]!.clientUrl));
  try {
    await Promise.all(
      members.map((member) =>
        member.start(initialCluster, "new", [...(members.length > 1 ? FLAGS : QUICK_FLAGS), ...flags]),
      ),
    );
    await Promise.all(members.map((member) => member.healthy()));
    const workload = await Workload.begin(client, seededRandom(1000 + positions[0]!), origin);
    await workload.write(WRITES);
    const images = await Promise.all(members.map((member) => crashImage(member, workload.history)));
    await workload.end();
    return new Map(positions.map((at, done) => [at, images[done]!]));
  } finally {
    client.close();
    await Promise.all(members.map((member) => member.stop()));
  }
}
