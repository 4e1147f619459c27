/**
 * The same user in Chromium. A step that has a control is performed with real double clicks, and each click must send
 * its command at most once. The checks use a second window, which follows the page from lab to lab.
 */
import type { Browser, Locator, Page } from "playwright-core";
import type { Args, CommandName, Reply } from "../../core/contract/commands.ts";
import type { BackendFrame, UiFrame } from "../../core/contract/protocol.ts";
import { waitUntil } from "../deadline.ts";
import { REDUCED_MOTION } from "../window/browser.ts";
import { Defect } from "./defect.ts";
import { User } from "./user.ts";

const PATIENCE = { timeoutMs: 120_000 };
/** A pointer that has not moved would make the next double click a quadruple click. */
async function doubleClick(control: Locator): Promise<void> {
  await control.page().mouse.move(0, 0);
  await control.dblclick();
}

/** @returns the controls to click, of which only the last may send the command; undefined if the page offers none */
type Gesture = (page: Page) => Promise<readonly Locator[] | undefined>;

const ifEnabled = async (first: Locator, ...more: Locator[]): Promise<Locator[] | undefined> =>
  (await first.isVisible()) && (await first.isEnabled()) ? [first, ...more] : undefined;
const inLabs =
  (button: string): Gesture =>
  (page) =>
    ifEnabled(
      page.getByTestId("lab-menu"),
      page.getByRole("menuitem", { name: "All labs..." }),
      page.getByTestId(`labs-${button}`),
      page.getByTestId("lab-go"),
    );

const GESTURES: Partial<Record<CommandName, Gesture>> = {
  "fault.heal": (page) => ifEnabled(page.getByTestId("heal")),
  "labs.save": inLabs("save"),
  "drill.hint": (page) => ifEnabled(page.getByTestId("drill-hint")),
  "drill.reveal": (page) => ifEnabled(page.getByTestId("drill-reveal")),
  "drill.giveUp": (page) => ifEnabled(page.getByTestId("drill-give-up"), page.getByTestId("drill-leave-go")),
};

export class BrowserUser extends User {
  /** the commands that were sent by a double click */
  readonly clicked: CommandName[] = [];
  private page: Page | undefined;
  private readonly sent: UiFrame[] = [];
  private readonly answers = new Map<number, Extract<BackendFrame, { type: "reply" }>>();
  private readonly pageErrors: string[] = [];

  constructor(private readonly browser: Browser) {
    super();
  }

  override async startApp(): Promise<void> {
    await this.page?.close();
    await super.startApp();
    await this.showLab();
  }

  override async reload(): Promise<void> {
    await this.page!.reload();
    await super.reload();
  }

  override async send<K extends CommandName>(name: K, args: Args<K>, twice = false): Promise<Reply<K> | undefined> {
    const controls = await (name === "drill.finish" ? this.finishControls() : GESTURES[name]?.(this.page!));
    const reply = await (controls === undefined ? super.send(name, args, twice) : this.click(name, controls));
    if (name === "labs.open") await this.showLab();
    if (this.pageErrors.length > 0) throw new Defect("internal", `the page has thrown: ${this.pageErrors.join("\n")}`);
    return reply;
  }

  override async leave(): Promise<void> {
    await this.page?.close();
    await super.leave();
  }

  /** In a new page, because a page remembers its lab and then ignores the URL. */
  private async showLab(): Promise<void> {
    await this.page?.close();
    const page = await this.browser.newPage({ ...REDUCED_MOTION, viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(PATIENCE.timeoutMs);
    page.on("pageerror", ({ message }) => this.pageErrors.push(message));
    page.on("websocket", (socket) => {
      socket.on("framesent", ({ payload }) => this.sent.push(JSON.parse(String(payload)) as UiFrame));
      socket.on("framereceived", ({ payload }) => {
        const frame = JSON.parse(String(payload)) as BackendFrame;
        if (frame.type === "reply") this.answers.set(frame.id, frame);
      });
    });
    this.page = page;
    const url = new URL(this.app.url);
    url.searchParams.set("lab", this.state.lab.id!);
    await page.goto(url.href);
    await page.getByTestId(this.libraryLab === undefined ? "drill-pane" : "lab-menu").waitFor();
  }

  /** Finish asks only while a check fails, so no check may begin to pass between the count and the click. */
  private async finishControls(): ReturnType<Gesture> {
    await this.window.attempt("drill.check", {});
    const { drill } = await this.window.call("drill.now", { after: -1 });
    if (drill?.phase !== "open") return undefined;
    const shown = this.page!.locator("[data-testid=drill-checks] [data-passed=true]");
    await waitUntil(
      async () => (await shown.count()) === drill.checks.filter(({ passed }) => passed).length,
      () => "the page does not show the checks' results",
      PATIENCE,
    );
    const finish = this.page!.getByTestId("drill-finish");
    return ifEnabled(finish, ...(drill.checks.some(({ passed, deferred }) => !passed && !deferred) ? [finish] : []));
  }

  private async click<K extends CommandName>(name: K, controls: readonly Locator[]): Promise<Reply<K> | undefined> {
    this.log.push(`  double clicks for ${name}`);
    this.sent.length = 0;
    this.answers.clear();
    const frames = (): UiFrame[] => this.sent.filter((frame) => frame.name === name);
    for (const control of controls) {
      if (frames().length > 0) throw new Defect("internal", `a double click confirmed its own question for ${name}`);
      await doubleClick(control);
    }
    const answer = await waitUntil(
      () => this.answers.get(frames()[0]?.id ?? -1),
      () => `the page does not send ${name}`,
      PATIENCE,
    );
    if (frames().length > 1) throw new Defect("internal", `a double click sent ${name} ${frames().length} times`);
    this.clicked.push(name);
    if (name === "labs.save")
      await this.page!.getByTestId("labs")
        .waitFor()
        .then(() => this.page!.keyboard.press("Escape"));
    if (!answer.ok) return undefined;
    this.replies.set(name, answer.value);
    return answer.value as Reply<K>;
  }
}
