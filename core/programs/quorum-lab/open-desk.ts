/** This user's labs and drills, for whatever shows them: a browser, or the desktop app. */
import { createLab, type Lab, LabDesk, type MakeDrillsHost, type PublishedPort, type SpawnMember } from "../../lab/index.ts";
import { nodeClock } from "../../ground/platform/node/clock.ts";
import { withInstalledPrograms } from "../../hosts/shell/programs.ts";
import type { ServeArguments } from "./arguments.ts";
import { defaultLabFolder, drillsRecord, otherApiserver } from "./folders.ts";
import { openCatalogue } from "./run-lab.ts";
import { labFolder } from "./which-lab.ts";

export interface DeskParts {
  /** the program that members run; the API server's lies beside it */
  readonly etcdProgram: string;
  /** the drills that came with the program */
  readonly drillsFolder: string;
  readonly spawnMember: SpawnMember;
}

/** The desk with its first lab, which is not started yet. @throws LabFolderError */
export async function openDesk(
  args: Pick<ServeArguments, "lab" | "library" | "members" | "drills" | "published">,
  version: string,
  { etcdProgram, drillsFolder, spawnMember }: DeskParts,
): Promise<LabDesk> {
  const catalogue = openCatalogue(args.library, version);
  const every = { version, clock: nodeClock, spawnMember, etcdProgram, programs: withInstalledPrograms() };
  const first = args.lab === undefined ? defaultLabFolder() : labFolder(args.lab, catalogue);
  // what the user has said of one lab is not said of the next
  const publishedOf = (folder: string): readonly PublishedPort[] => (folder === first ? args.published : []);
  const open = (folder: string, id: string): Promise<Lab> =>
    createLab({
      ...every,
      ...otherApiserver(),
      folder,
      id,
      published: publishedOf(folder),
      otherBlocks: catalogue.otherBlocks(id),
      name: "lab",
      members: args.members,
    });
  // a start does not pay for what reads drills
  const drills: MakeDrillsHost = async (door) =>
    (await import("../../drills/desk/index.ts")).drillsForWindows({ folder: args.drills ?? drillsFolder, record: drillsRecord(), lab: every }, door);
  return LabDesk.begin({ catalogue, open, drills }, first);
}
