/** Opens a lab's directory: locks it, reads lab.json and allocates an address for each host. */
import { chmodSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  type AddressPlan,
  blockOf,
  hostsIn,
  type HostAddress,
  planAddresses,
  planPorts,
} from "../../hosts/addresses.ts";
import { countHosts, type LabShape, PLAIN_SHAPE, normalizeShape, shapeProblem } from "../../contract/labs/state.ts";
import { AddressMove } from "../library/address-move.ts";
import { repairLinks } from "../library/host-links.ts";
import { type LabFile, LabDirectoryError, readLabFile, shapeOf, writeLabFile } from "../library/lab-file.ts";
import { lockLab } from "../library/lab-lock.ts";
import { refuseLaterSideFiles } from "../side-files.ts";
import type { LabOptions } from "./lab-options.ts";

/** Maximum past addresses that a lab remembers: nine hosts times a hundred moves. */
const PAST_MAX = 900;

export class LabDirectory {
  readonly shape: LabShape;
  /** the move from the addresses that the lab had when it was last open; undefined for a new lab */
  readonly move: AddressMove | undefined;
  /** a kubeadm lab whose lab.json has no `parts`: it lacks the scheduler and controller manager pods */
  readonly lacksParts: boolean;

  /** @param file the new contents of lab.json, which `remember` writes once the hosts' files match */
  private constructor(
    readonly path: string,
    public file: LabFile,
    readonly plan: AddressPlan,
    previous: LabFile | undefined,
    private readonly unlock: () => void,
  ) {
    this.shape = shapeOf(file);
    this.move = previous === undefined ? undefined : moveOf(previous, plan.hosts);
    this.lacksParts = lacksParts(previous);
  }

  /** @throws LabDirectoryError if the directory is in use or cannot be read */
  static async take(options: LabOptions): Promise<LabDirectory> {
    const { directory, clock } = options;
    const wanted = normalizeShape(options.shape ?? { ...PLAIN_SHAPE, voters: options.members });
    const problem = shapeProblem(wanted);
    if (problem !== "") throw new RangeError(problem);
    const unlock = lockLab(directory);
    let plan: AddressPlan | undefined;
    try {
      const known = readLabFile(directory);
      refuseLaterSideFiles(directory);
      repairLinks(directory);
      const opened = known !== undefined && known.addresses.length > 0 ? known : undefined;
      const shape = known === undefined ? wanted : shapeOf(known);
      // the directory may have existed before, or have been copied by hand
      if (shape.rehearsal === true) chmodSync(directory, 0o700);
      const createdAt = known?.createdAt ?? clock.now();
      if (opened === undefined)
        resetIncomplete(directory, {
          name: options.name,
          founded: false,
          ...known,
          createdAt,
          original: [],
          addresses: [],
          shape,
        });
      const count = countHosts(shape);
      const names = opened?.addresses.map((one) => one.host) ?? Array.from({ length: count }, (_, at) => `m${at + 1}`);
      plan = await (options.realEtcd?.length ? planForRealEtcd : planFor)(names, opened, options);
      if (shape.virtualIp === true && blockOf(plan.hosts) === undefined)
        throw new LabDirectoryError(
          "lab-locked",
          "a virtual IP needs an address for each host, but this lab's hosts have to share 127.0.0.1: use the template kubeadm-workers",
        );
      const file: LabFile = {
        name: known?.name ?? options.name,
        createdAt,
        original: pastOf(opened, plan.hosts),
        addresses: plan.hosts,
        shape,
        usedAt: clock.now(),
        // a lab.json without `shape` needs no bootstrap, and one without `parts` gets nothing added to its etcd data
        founded:
          (lacksParts(opened) && shape.learners === 0) ||
          (known?.founded ?? (known !== undefined && known.shape === undefined)),
        ...(shape.flavour === "kubeadm" && { parts: true }),
      };
      if (opened !== undefined && !moveOf(opened, plan.hosts).isNone)
        writeLabFile(directory, { ...opened, moving: [...(opened.moving ?? []), ...plan.hosts] });
      return new LabDirectory(directory, file, plan, opened, unlock);
    } catch (error) {
      plan?.release();
      unlock();
      throw error;
    }
  }

  remember(what: Partial<LabFile> = {}): void {
    this.file = { ...this.file, ...what };
    writeLabFile(this.path, this.file);
  }

  /** Releases the lock and the addresses. */
  release(): void {
    this.plan.release();
    this.unlock();
  }
}

function planFor(names: readonly string[], opened: LabFile | undefined, options: LabOptions): Promise<AddressPlan> {
  const wanted = options.preferredBlock === undefined ? [] : hostsIn(options.preferredBlock, names);
  const preferred = opened === undefined ? wanted : opened.copied === true ? [] : opened.addresses;
  // members that have advertised ports on 127.0.0.1 can only be reached by port, on any operating system
  if (opened !== undefined && blockOf(opened.original) === undefined && blockOf(opened.addresses) === undefined)
    return planPorts(names, preferred);
  return planAddresses(
    names,
    preferred,
    options.otherBlocks,
    options.literalAddresses !== true && options.kubeApiserverProgram === undefined,
  );
}

/**
 * Real etcd has no address book: it dials the peer URLs in its data as they are. At other addresses it would not find
 * its peers, and might reach those of a copy of the lab.
 * @throws LabDirectoryError
 */
async function planForRealEtcd(
  names: readonly string[],
  opened: LabFile | undefined,
  options: LabOptions,
): Promise<AddressPlan> {
  const first = names.flatMap((name) => opened?.original.find(({ host }) => host === name) ?? []);
  const plan = await planFor(names, opened && { ...opened, addresses: first, copied: false }, {
    ...options,
    literalAddresses: true,
  });
  const moved = first.find(
    ({ address, peerPort }, at) => plan.hosts[at]?.address !== address || plan.hosts[at].peerPort !== peerPort,
  );
  if (moved === undefined) return plan;
  plan.release();
  throw new LabDirectoryError(
    "lab-locked",
    `real etcd needs this lab's original addresses, but ${moved.address} is not available: stop the lab or program that uses it`,
  );
}

const lacksParts = (file: LabFile | undefined): boolean => file?.shape?.flavour === "kubeadm" && file.parts !== true;

const moveOf = ({ addresses, moving = [] }: LabFile, now: readonly HostAddress[]): AddressMove =>
  new AddressMove([...addresses, ...moving], now);

/** The directories that a lab's first opening creates. */
const MADE = ["hosts", "pki", "journal", "owners"];

/**
 * Removes what an interrupted first opening created, because its addresses may be taken by now. Anything that existed
 * before is kept.
 */
function resetIncomplete(directory: string, file: LabFile): void {
  const parts = MADE.map((part) => join(directory, part));
  if (file.begun === true) for (const part of parts) rmSync(part, { recursive: true, force: true });
  else if (!parts.some((part) => existsSync(part))) writeLabFile(directory, { ...file, begun: true });
}

/** Each address once, in the order in which the lab had them. */
function pastOf(known: LabFile | undefined, now: readonly HostAddress[]): HostAddress[] {
  const all = [...(known?.original ?? []), ...(known?.addresses ?? []), ...now];
  const nameOf = (one: HostAddress): string => JSON.stringify([one.host, one.address, one.clientPort, one.peerPort]);
  return [...new Map(all.map((one) => [nameOf(one), one])).values()].slice(-PAST_MAX);
}
