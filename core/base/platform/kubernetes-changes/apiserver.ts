import type { Changes } from "./change.ts";

export const APISERVER = {} as const satisfies Changes;
