/** Reads incidents from their directories, and draws those of an attempt. */
import { createHash } from "node:crypto";
import { DrillFormatError, type DrillNeeds, type Problem } from "../drill.ts";
import { Material } from "../material.ts";
import { ParseCache } from "../parse-cache.ts";
import { addressVariables, type HostAddresses, sampleAddresses } from "../variables.ts";
import type { Distraction, IncidentEntry, Layout, LayoutKind } from "./incident.ts";
import { type Choices, readEntry, readIncident } from "./read-incident.ts";

const LINT_SEEDS = [1, 2, 3];
/** One in this many attempts with two incidents gets a distraction in place of the second. */
const DISTRACTED = 3;

type Needs = Pick<DrillNeeds, "members" | "virtualIp">;

export const layoutKindOf = ({ members, virtualIp }: Needs): LayoutKind =>
  virtualIp ? "virtual-ip" : members === 1 ? "single" : "load-balancer";

/** Hosts without a member are workers. */
export function layoutOf(needs: Needs, places: readonly HostAddresses[]): Layout {
  const { members } = needs;
  const hosts = places.map(({ host }) => host);
  return {
    kind: layoutKindOf(needs),
    controlPlanes: hosts.slice(0, members),
    workers: hosts.slice(members),
    addresses: Object.fromEntries(places.map(({ host, address }) => [host, address])),
    virtualIp: addressVariables(places, members)["virtual-ip"]!,
  };
}

export function sampleLayout(kind: LayoutKind): Layout {
  const members = kind === "single" ? 1 : 3;
  return layoutOf({ members, ...(kind === "virtual-ip" && { virtualIp: true }) }, sampleAddresses(members + 2));
}

/** The seeds up to this one draw only built-in incidents, so they give the same task whatever classes a learner has. */
export const BUILT_IN_SEEDS = 1_000_000;

const hashOf = (seed: number, word: string): number =>
  createHash("sha256").update(`${seed} ${word}`).digest().readUInt32BE();

export class IncidentCatalog extends Material {
  private readonly parsed = new ParseCache(readEntry);

  constructor(directory: string, more?: () => readonly string[], builtIn?: string) {
    super("incident", directory, more, builtIn);
  }

  /** @throws DrillFormatError */
  entry(name: string): IncidentEntry {
    return this.parsed.get(this.files(name));
  }

  /** A damaged class must not hide the drills, or the results of learners. @returns undefined if it cannot be read */
  readable(name: string): IncidentEntry | undefined {
    try {
      return this.entry(name);
    } catch (error) {
      if (error instanceof DrillFormatError) return undefined;
      throw error;
    }
  }

  /** The incidents that the drill On call can draw, without the distractions and those that cannot be read. */
  onCall(): IncidentEntry[] {
    return this.names()
      .flatMap((name) => this.readable(name) ?? [])
      .filter(({ harmless, layouts }) => !harmless && layouts.includes("virtual-ip"));
  }

  /** @throws DrillFormatError, or RangeError if the incident does not fit the layout */
  read(name: string, seed: number, layout: Layout, choices?: Choices): Distraction {
    return readIncident(this.files(name), seed, layout, choices);
  }

  /**
   * A second incident is on a worker, and the first is then on a control-plane node. Neither keeps the other from being
   * caused or repaired.
   * @param entryOf for a caller that tries many seeds, and so reads each incident only once
   * @returns the names, in the order in which the incidents are repaired
   * @throws RangeError if no incident fits the layout
   */
  draw(seed: number, count: number, layout: LayoutKind, entryOf = (name: string) => this.readable(name)): string[] {
    // Each incident has a rank of its own, so a new incident changes the draw of few seeds.
    const ranked = (seed > BUILT_IN_SEEDS ? this.names() : this.ownNames())
      .map((name) => ({ name, rank: hashOf(seed, name) }))
      .sort((a, b) => a.rank - b.rank);
    const first = (fits: (entry: IncidentEntry) => boolean): IncidentEntry | undefined => {
      for (const { name } of ranked) {
        const entry = entryOf(name);
        if (entry?.layouts.includes(layout) === true && fits(entry)) return entry;
      }
      return undefined;
    };
    const main = first(({ harmless }) => !harmless);
    if (main === undefined) throw new RangeError(`no incident fits the layout ${layout}`);
    if (count === 1) return [main.name];
    const canBeOnWorker = ({ role }: IncidentEntry): boolean => role === "worker" || role === "node";
    // A worker concerns etcd only as a further member. Together with a failed control-plane node, it would cost the quorum.
    const addsMember = (one: IncidentEntry): boolean => canBeOnWorker(one) && one.component === "etcd";
    const second =
      hashOf(seed, "") % DISTRACTED === 0 || addsMember(main)
        ? first(({ harmless }) => harmless)
        : first(
            (one) =>
              !one.harmless &&
              !addsMember(one) &&
              one.name !== main.name &&
              (main.role === "worker" ? one.role !== "worker" : canBeOnWorker(one)),
          );
    if (second === undefined) return [main.name];
    return main.role === "worker" && !second.harmless ? [second.name, main.name] : [main.name, second.name];
  }

  /** @param names as `draw` returns them @throws DrillFormatError, or RangeError if one does not fit the layout */
  readDrawn(names: readonly string[], seed: number, layout: Layout): Distraction[] {
    const isPair = names.filter((name) => !this.entry(name).harmless).length > 1;
    const sides = [layout.controlPlanes, layout.workers];
    return names.map((name, at) => this.read(name, seed, layout, isPair ? { among: sides[at]! } : {}));
  }

  /** Validates an incident with several seeds in each of its layouts, and returns its format errors. */
  lint(name: string): readonly Problem[] {
    try {
      for (const kind of this.entry(name).layouts)
        for (const seed of LINT_SEEDS) this.read(name, seed, sampleLayout(kind));
      return [];
    } catch (error) {
      if (error instanceof RangeError) return [{ file: "incident.md", line: 1, message: error.message }];
      // a mistyped name is an error
      if (error instanceof DrillFormatError && error.problems[0]?.file !== "") return error.problems;
      throw error;
    }
  }
}
