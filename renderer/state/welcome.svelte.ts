/** Whether the pane beside the lab shows the welcome page or a lesson. Both are loaded lazily. */
import { isTemporaryLab, LESSON_LAB } from "../../core/contract/labs/state.ts";
import type { LabStore } from "./lab.svelte.ts";
import type { Navigation } from "./navigation.svelte.ts";
import type { Preferences } from "./preferences.svelte.ts";
import { readTabStorage, writeTabStorage } from "./tab-storage.ts";

/** How far the user has followed the offer to play a Deployment; "" in a lab that makes no such offer. */
type DeploymentOffer = "" | "offered" | "played" | "closed";

const DEPLOYMENT_LAB = "quorum-lab.deployment-lab";
const DEPLOYMENT_OFFER = "quorum-lab.deployment-offer";

export class WelcomeStore {
  /**
   * How often the user has opened the page since it was last closed. The page takes the focus only if this is above 0.
   */
  asked = $state(0);
  /** Stored, because a switch of labs reloads the page. */
  #deployment = $state(readTabStorage(DEPLOYMENT_OFFER) as DeploymentOffer);
  readonly #deploymentLab = readTabStorage(DEPLOYMENT_LAB);
  readonly #lab: LabStore;
  readonly #preferences: Preferences;
  readonly #navigation: Navigation;

  constructor(lab: LabStore, preferences: Preferences, navigation: Navigation) {
    this.#navigation = navigation;
    this.#lab = lab;
    this.#preferences = preferences;
  }

  /** The ID of the displayed lab if it is a lesson's; otherwise "". */
  get lesson(): string {
    const id = this.#lab.present?.lab.id ?? "";
    return id.startsWith(LESSON_LAB) ? id : "";
  }

  get deployment(): DeploymentOffer {
    return this.#lab.present?.lab.id === this.#deploymentLab ? this.#deployment : "";
  }

  set deployment(offer: DeploymentOffer) {
    this.#deployment = offer;
    writeTabStorage(DEPLOYMENT_OFFER, offer);
  }

  /** Takes effect when the page has reloaded with that lab. */
  offerDeploymentIn(id: string): void {
    writeTabStorage(DEPLOYMENT_LAB, id);
    writeTabStorage(DEPLOYMENT_OFFER, "offered");
  }

  get shown(): "page" | "lesson" | "nothing" {
    if (this.asked > 0) return "page";
    if (this.#navigation.showsJob) return "nothing";
    if (this.lesson !== "") return "lesson";
    // The picture needs the whole width.
    if (this.deployment !== "") return "nothing";
    // Do not open the welcome page in a recording or a drill.
    const id = this.#lab.present?.lab.id;
    return this.#preferences.get("welcome") && id !== undefined && !isTemporaryLab(id) ? "page" : "nothing";
  }

  open(): void {
    this.asked += 1;
  }

  close(): void {
    this.asked = 0;
    this.#preferences.set("welcome", false);
  }
}
