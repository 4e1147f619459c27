/** Whether the pane beside the lab shows the welcome page or a lesson. Both are loaded lazily. */
import { isTemporaryLab, LESSON_LAB } from "../../core/contract/labs/state.ts";
import { isJob } from "../views/index.ts";
import type { DrillsStore } from "./drills.svelte.ts";
import type { LabStore } from "./lab.svelte.ts";
import type { Navigation } from "./navigation.svelte.ts";
import type { Preferences } from "./preferences.svelte.ts";
import type { Screen } from "./screen.svelte.ts";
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
  readonly #screen: Screen;
  readonly #drills: DrillsStore;
  readonly #navigation: Navigation;
  /** The pane takes the drill pane's place. Presenter mode shows the welcome page only on request. */
  readonly hasPane: boolean = $derived.by(
    () =>
      this.#preferences.alone === null &&
      !this.#drills.inExamTask &&
      this.shown !== "nothing" &&
      (!this.#screen.presenting || this.shown === "lesson" || this.asked > 0),
  );
  readonly #showsLesson = $derived.by(() => this.hasPane && this.shown === "lesson");

  constructor(lab: LabStore, preferences: Preferences, screen: Screen, drills: DrillsStore, navigation: Navigation) {
    this.#screen = screen;
    this.#drills = drills;
    this.#navigation = navigation;
    this.#lab = lab;
    this.#preferences = preferences;
  }

  startEffects(): void {
    // The lesson pane chooses the parts, but loads later. Until then, the status bar would show a starting lab as an outage.
    $effect.pre(() => {
      if (!this.#showsLesson) return;
      this.#screen.parts = new Set();
      this.#screen.overviewTab = "etcd";
      return () => {
        this.#screen.parts = null;
        this.#screen.overviewTab = "control-plane";
      };
    });
    // A job gets the whole window, also if it was chosen on the welcome page.
    $effect(() => {
      if (isJob(this.#navigation.view)) this.asked = 0;
    });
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
