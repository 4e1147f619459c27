/** A unit whose state differs from its state after a boot, because a user stopped, killed or started it. */
export interface UnitState {
  /** with its suffix */
  readonly name: string;
  readonly activity: "active" | "inactive" | "failed";
  /** for a failed service, as `systemctl status` shows it; otherwise "" */
  readonly result: string;
  readonly outcome: string;
}
