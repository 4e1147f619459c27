/**
 * The temporary lab of a tour, so that a tour can kill members and overwrite data without risking the user's work.
 * There is one at a time.
 */
import { rm } from "node:fs/promises";
import { CommandError } from "../../contract/backend.ts";
import { type LabShape, TOUR_LAB } from "../../contract/labs.ts";
import type { Lab } from "../lab.ts";
import type { LabCatalog } from "./catalog.ts";

export interface TourLabOptions {
  readonly catalogue: LabCatalog;
  readonly open: (folder: string, id: string) => Promise<Lab>;
  /** Switches all windows away from this lab, which is about to close. */
  readonly vacate: (id: string) => void;
}

/** Callers must not overlap calls. */
export class TourLab {
  private current: { readonly id: string; readonly lab: Lab } | undefined;
  private made = 0;

  constructor(private readonly options: TourLabOptions) {}

  /** Starts a new tour lab, replacing the previous one. @returns its ID */
  async begin(shape: LabShape): Promise<string> {
    await this.end();
    const id = `${TOUR_LAB}${++this.made}`;
    const folder = this.options.catalogue.unlisted("Tour", shape);
    try {
      this.current = { id, lab: await this.options.open(folder, id) };
    } catch (error) {
      await rm(folder, { recursive: true, force: true });
      throw error;
    }
    this.current.lab.start();
    return id;
  }

  /** @throws CommandError "unknown-lab" */
  find(id: string): Lab {
    if (this.current?.id !== id) throw new CommandError("unknown-lab", "this tour is over");
    return this.current.lab;
  }

  async end(): Promise<void> {
    if (this.current === undefined) return;
    const { id, lab } = this.current;
    this.current = undefined;
    this.options.vacate(id);
    await lab.close("discard");
    await rm(lab.folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
