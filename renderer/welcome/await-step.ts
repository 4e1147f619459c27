/** Polls until the condition of a tour step is met. */
import { lab } from "../state/app.ts";
import type { Step } from "./tour.ts";

const LOOK_MS = 200;
const PRINTED_MAX = 16_384;
// oxlint-disable-next-line no-control-regex -- a terminal's sequences begin with one
const SEQUENCES = /\x1b\[[\d;?]*[A-Za-z]/g;

/**
 * @param step returns the step's current definition
 * @returns a function that stops polling
 */
export function awaitStep(step: () => Step, reached: () => void): () => void {
  let printed = "";
  let stopped = false;
  const stopReading = lab.on("terminal.output", ({ id, data }) => {
    const host = lab.present?.terminals.find((terminal) => terminal.id === id)?.host;
    if (host === step().type?.host) printed = (printed + data).slice(-PRINTED_MAX);
  });

  async function happened(): Promise<boolean> {
    try {
      // A rewound state says nothing about the live lab.
      return lab.connected && (await (step().until?.(printed.replace(SEQUENCES, "")) ?? true));
    } catch {
      // No member responds yet, which the status bar reports.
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
