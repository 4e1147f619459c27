/**
 * All UI strings are in this directory. Use short labels in sentence case, verbs on buttons, and the terms of the etcd
 * and Kubernetes documentation. A message states what happened, where, and what to do next.
 */
import { dialogsText } from "./dialogs.ts";
import { frameText } from "./frame.ts";
import { viewsText } from "./views/index.ts";

export const text = { ...frameText, ...viewsText, ...dialogsText } as const;
