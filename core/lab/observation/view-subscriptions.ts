/** Tracks which windows are subscribed to which topics, so that the lab collects detailed data only on demand. */
import type { ViewTopic } from "../../contract/window/commands.ts";

/** Maximum subscribers per topic. Further ones are ignored. */
const VIEWERS_MAX = 64;

export class ViewSubscriptions {
  private readonly viewers = new Map<string, Set<string>>();

  /**
   * @param onTurn called when a topic gets its first subscriber or loses its last. `host` is "" if the topic has none.
   */
  constructor(private readonly onTurn: (topic: ViewTopic, host: string, on: boolean) => void) {}

  set(viewer: string, topic: ViewTopic, host: string, on: boolean): void {
    const name = `${topic} ${host}`;
    const before = this.viewers.get(name) ?? new Set();
    const had = before.size > 0;
    if (on && before.size < VIEWERS_MAX) before.add(viewer);
    else if (!on) before.delete(viewer);
    if (before.size > 0) this.viewers.set(name, before);
    else this.viewers.delete(name);
    if (had !== before.size > 0) this.onTurn(topic, host, !had);
  }

  isLooking(topic: ViewTopic, host = ""): boolean {
    return this.viewers.has(`${topic} ${host}`);
  }

  /** Drops all remaining subscriptions, when the last window has gone. */
  clear(): void {
    for (const name of [...this.viewers.keys()]) {
      this.viewers.delete(name);
      const [topic, host] = name.split(" ") as [ViewTopic, string];
      this.onTurn(topic, host, false);
    }
  }
}
