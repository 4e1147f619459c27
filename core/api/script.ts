/** The API and the program quorum-lab are nearly the same code: they are built and packed as one script, from here. */
export { startCluster } from "./index.ts";

export const main = (): Promise<unknown> => import("../cli/main.ts");
