import type { Changes } from "./change.ts";

export const KUBECTL = {} as const satisfies Changes;
