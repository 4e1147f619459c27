/** A unit that is not in the state in which a boot would leave it, because somebody stopped, killed or started it. */
export interface UnitState {
  /** with its suffix */
  readonly name: string;
  readonly activity: "active" | "inactive" | "failed";
  /** of a failed service, as `systemctl status` shows them; otherwise "" */
  readonly result: string;
  readonly outcome: string;
}
