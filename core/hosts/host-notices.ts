/** Passes the notices in the logs of a host's Kubernetes components on to a terminal. */
import { noticeIn } from "../kubernetes/settings/notices.ts";

export class HostNotices {
  /** A component logs its notices at every start. */
  private readonly seen = new Set<string>();
  private readonly unread: string[] = [];

  /** Processes a line of the journal or of a container's log. */
  hear(line: string): void {
    const notice = noticeIn(line);
    if (notice === undefined || this.seen.has(notice)) return;
    this.seen.add(notice);
    this.unread.push(notice);
  }

  /** @returns the notices that no terminal has shown */
  take(): string[] {
    return this.unread.splice(0);
  }
}
