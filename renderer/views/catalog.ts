// Made by tools/catalogs.mjs from the files in this directory. Do not edit.
export { view as backups } from "./backups/view.ts";
export { view as cluster } from "./cluster/view.ts";
export { view as drills } from "./drills/view.ts";
export { view as keys } from "./keys/view.ts";
export { view as kubernetes } from "./kubernetes/view.ts";
export { view as learn } from "./learn/view.ts";
export { view as log } from "./log/view.ts";
export { view as members } from "./members/view.ts";
export { view as snapshots } from "./snapshots/view.ts";
export { view as timeline } from "./timeline/view.ts";
export { view as watchers } from "./watchers/view.ts";
