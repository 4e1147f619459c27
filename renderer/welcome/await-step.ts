/** Waits for what a step waits for. */
import { lab } from "../state/app.ts";
import type { Step } from "./tour.ts";

const LOOK_MS = 200;
const PRINTED_MAX = 16_384;
// oxlint-disable-next-line no-control-regex -- a terminal's sequences begin with one
const SEQUENCES = /\x1b\[[\d;?]*[A-Za-z]/g;

/** @param step as it reads at the moment. @returns the way to stop waiting */
export function awaitStep(step: () => Step, reached: () => void): () => void {
  let printed = "";
  let stopped = false;
  const stopReading = lab.on("terminal.output", ({ id, data }) => {
    const host = lab.present?.terminals.find((terminal) => terminal.id === id)?.host;
    if (host === step().type?.host) printed = (printed + data).slice(-PRINTED_MAX);
  });

  async function happened(): Promise<boolean> {
    try {
      // the past on the screen proves nothing of now
      return lab.connected && (await (step().until?.(printed.replace(SEQUENCES, "")) ?? true));
    } catch {
      // no member answers yet, which the sentence on top says
      return false;
    }
  }

  async function look(): Promise<void> {
    const over = await happened();
    if (stopped) return;
    if (over) reached();
    else timer = setTimeout(() => void look(), LOOK_MS);
  }

  let timer = setTimeout(() => void look());
  return () => {
    stopped = true;
    clearTimeout(timer);
    stopReading();
  };
}
