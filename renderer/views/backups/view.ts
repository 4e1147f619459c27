import type { ViewEntry } from "../view.ts";

export const view: ViewEntry = {
  at: 10,
  name: "Backups",
  icon: "M2 3h12v3H2zM3 6v7h10V6M6.5 8.8h3",
};
