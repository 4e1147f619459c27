/** Where a host keeps the little of its kernel's state that Kubernetes asks about. */
export const SWAPS = "/proc/swaps";
export const SYSCTLS = "/proc/sys";
