/** The lab of a tour: made for it and deleted after it, so that a tour may kill and overwrite without asking whose work that is. One at a time. */
import { rm } from "node:fs/promises";
import { CommandError } from "../../contract/host.ts";
import { type LabShape, TOUR_LAB } from "../../contract/labs.ts";
import type { Lab } from "../lab.ts";
import type { LabCatalogue } from "./catalogue.ts";

export interface TourLabOptions {
  readonly catalogue: LabCatalogue;
  readonly open: (folder: string, id: string) => Promise<Lab>;
  /** No window is to show this lab any more: it is about to end. */
  readonly vacate: (id: string) => void;
}

/** Its user lets one call finish before the next. */
export class TourLab {
  private current: { readonly id: string; readonly lab: Lab } | undefined;
  private made = 0;

  constructor(private readonly options: TourLabOptions) {}

  /** Starts a new one in place of the last. @returns its id */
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
