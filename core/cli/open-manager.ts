/** Opens the user's labs and drills, for the browser UI or the desktop app. */
import { dirname, join, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import {
  createLab,
  type Lab,
  LabManager,
  type TrainingBackendFactory,
  type PublishedPort,
  type SpawnMember,
} from "../lab/index.ts";
import { removeAbandonedCopies } from "../recovery/etcd-files/index.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import type { SelfTestService } from "../self-test/service.ts";
import { withInstalledPrograms } from "../userland/programs.ts";
import type { ServeArguments } from "./arguments.ts";
import { thisBuild } from "./build-identity.ts";
import { defaultLabDirectory, libraryDirectory, otherApiserver } from "./directories.ts";
import { openCatalog } from "./run-lab.ts";
import { resolveLabDirectory } from "./resolve-lab.ts";
import { adviseIfMembersFail } from "./start-advice.ts";

export interface ManagerParts {
  /** The program that members run. The API server is in the same directory. */
  readonly etcdProgram: string;
  readonly spawnMember: SpawnMember;
}

/** The options of one start of the program. */
export interface StartOptions extends Pick<
  ServeArguments,
  "lab" | "library" | "members" | "drills" | "lessons" | "published"
> {
  /** what a relative `lab` is relative to; default: this process's working directory */
  readonly cwd?: string;
}

export interface OpenedManager {
  readonly manager: LabManager;
  /**
   * Applies the options of a later start of the desktop app: starts the lab that they name and publishes its ports.
   * @returns the lab's id; undefined if they name neither a lab nor a port
   * @throws Error for an option that cannot change while the app runs, and when the lab or a port cannot be opened
   */
  applyLaterStart(later: StartOptions): Promise<string | undefined>;
}

function refuseChange(option: string, given: string | undefined, inUse: string): void {
  if (given !== undefined && resolve(given) !== resolve(inUse))
    throw new Error(`${option} cannot change while Quorum Lab is running with ${resolve(inUse)}. Quit it first.`);
}

/** Creates the lab manager with its first lab, which is not started yet. @throws LabDirectoryError */
export async function openManager(
  args: StartOptions,
  version: string,
  { etcdProgram, spawnMember }: ManagerParts,
): Promise<OpenedManager> {
  removeAbandonedCopies();
  const catalog = openCatalog(args.library, version);
  const every = { version, clock: nodeClock, spawnMember, etcdProgram, programs: withInstalledPrograms() };
  const directoryOf = ({ lab, cwd }: StartOptions): string =>
    lab === undefined ? defaultLabDirectory() : resolveLabDirectory(lab, catalog, cwd);
  const first = directoryOf(args);
  // by directory: ports that were published for one lab must not open on another
  const requested = new Map<string, { readonly members: number; readonly published: PublishedPort[] }>();
  requested.set(first, { members: args.members, published: [...args.published] });
  const open = (directory: string, id: string): Promise<Lab> =>
    createLab({
      ...every,
      ...otherApiserver(),
      realEtcd: catalog.realEtcdIn(directory),
      directory,
      id,
      keepsHistory: true,
      published: requested.get(directory)?.published ?? [],
      otherBlocks: catalog.otherBlocks(id),
      onDiskNotice: (text) => process.stderr.write(`quorum-lab: ${text}\n`),
      name: "lab",
      members: requested.get(directory)?.members ?? args.members,
    });
  const dist = dirname(dirname(etcdProgram));
  // Loaded on demand, to keep startup fast.
  const drills: TrainingBackendFactory = async (labs) =>
    (await import("./training-backend.ts")).createTrainingBackend(
      {
        dist,
        drillsDirectory: args.drills,
        lessonsDirectory: args.lessons,
        lab: every,
        catalog,
        backups: manager.backups,
      },
      labs,
    );
  const selfTest = async (): Promise<SelfTestService> =>
    new (await import("../self-test/service.ts")).SelfTestService({
      ...thisBuild(),
      ...every,
      library: catalog.directory,
      otherBlocks: () => catalog.otherBlocks("self-test"),
    });
  const manager: LabManager = await LabManager.begin({ catalog, open, drills, selfTest, dist }, first);
  adviseIfMembersFail(manager.first);

  async function applyLaterStart(later: StartOptions): Promise<string | undefined> {
    refuseChange("--labs", later.library, args.library ?? libraryDirectory());
    refuseChange("--drills", later.drills, args.drills ?? join(dist, "drills"));
    refuseChange("--lessons", later.lessons, args.lessons ?? join(dist, "lessons"));
    if (later.lab === undefined && later.published.length === 0) return undefined;
    const directory = directoryOf(later);
    const published = requested.get(directory)?.published ?? [];
    requested.set(directory, { members: later.members, published });
    const { id, lab } = await manager.openDirectory(directory);
    for (const port of later.published) {
      if (published.some((open) => isDeepStrictEqual(open, port))) continue;
      await lab.publish([port]);
      published.push(port);
    }
    return id;
  }
  return { manager, applyLaterStart };
}
