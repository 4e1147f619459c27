/** The tabs of the Members view. */
export type MemberTab = "metrics" | "configuration" | "log" | "disk";
