import type { Changes } from "./change.ts";

export const KUBEADM = {} as const satisfies Changes;
