/** What telling a window costs the members. */
import { once } from "node:events";
import { WebSocket } from "ws";
import { put } from "./calls.ts";
import type { Figures } from "./figures.ts";
import { generate } from "./generator.ts";
import { cpuSeconds } from "./process-figures.ts";

/** Pairs of loads, one with somebody who looks and one with nobody; seconds of each, so that its first moments do not decide. */
const PAIRS = 3;
const SECONDS = 4;
/**
 * What a window reads once when it comes, the whole store, is not what telling costs: ms until that is over. Both sides wait as long, for
 * after a rest a member is slower.
 */
const SETTLE_MS = 3000;

/** Somebody who looks as a window does, and draws nothing. */
async function lookAt(url: string): Promise<WebSocket> {
  const { host, origin, hash } = new URL(url);
  const socket = new WebSocket(`ws://${host}/contract`, ["quorum-lab", `token.${hash.slice(1)}`], { origin });
  await once(socket, "message");
  return socket;
}

/**
 * With one that looks against none: the members' CPU a put, and puts a second. The second is what people feel; where members, lab and
 * load share few cores, it counts what the lab itself takes, too.
 * @param url of the window
 * @param members their pids
 */
export async function telemetryCost(
  figures: Figures,
  url: string,
  endpoint: string,
  members: readonly number[],
): Promise<void> {
  const putSome = async (): Promise<{ readonly cpu: number; readonly calls: number }> => {
    await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
    const before = members.reduce((sum, pid) => sum + cpuSeconds(pid), 0);
    const { calls } = await generate([endpoint], put, 64, SECONDS);
    return { cpu: (members.reduce((sum, pid) => sum + cpuSeconds(pid), 0) - before) / calls, calls };
  };
  await putSome();
  const putWatched = async (): ReturnType<typeof putSome> => {
    const window = await lookAt(url);
    const some = await putSome();
    const gone = once(window, "close");
    window.close();
    await gone;
    return some;
  };
  for (let pair = 0; pair < PAIRS; pair++) {
    // the second of two loads finds a larger store: neither is always the second
    const first = pair % 2 === 0 ? await putSome() : await putWatched();
    const [alone, watched] = pair % 2 === 0 ? [first, await putWatched()] : [await putSome(), first];
    figures.note(
      false,
      "telemetry: CPU of members a put, with a window that looks",
      "% more",
      "lower",
      (watched.cpu / alone.cpu - 1) * 100,
    );
    figures.note(
      false,
      "telemetry: puts a second, with a window that looks",
      "% fewer",
      "lower",
      (1 - watched.calls / alone.calls) * 100,
    );
  }
}
