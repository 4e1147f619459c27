/** The last minutes of one member's metrics. */
import { type MeterSample, SAMPLES_MAX } from "../../core/contract/members/page.ts";
import type { LabStore } from "./lab.svelte.ts";
import { Query } from "./query.svelte.ts";

export class MeterStore {
  host = $state("");
  readonly samples = new Query<readonly MeterSample[]>();
  readonly #lab: LabStore;

  constructor(lab: LabStore) {
    this.#lab = lab;
    lab.on("meters", ({ host, sample }) => {
      const { value } = this.samples;
      if (host === this.host && value !== null) this.samples.value = [...value, sample].slice(-SAMPLES_MAX);
    });
  }

  show(host: string): Promise<void> {
    if (host !== this.host) this.samples.clear();
    this.host = host;
    return this.samples.refresh(async () => (await this.#lab.call("member.samples", { host })).samples);
  }
}
