/** The time by which Leases count down. */
import type { App } from "../../state/app.svelte.ts";

/** It stands still while the lab is unreachable, because a renewal could not be observed then. */
export const displayedTime = ({ lab, screen }: App): number =>
  lab.online || lab.past !== null ? screen.now : lab.seenAt;
