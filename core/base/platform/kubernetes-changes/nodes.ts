import type { Changes } from "./change.ts";

export const NODES = {} as const satisfies Changes;
