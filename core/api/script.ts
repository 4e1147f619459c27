/** The entry point of one bundle for the API and the quorum-lab program, which share nearly all their code. */
export { startCluster } from "./index.ts";

export const main = (): Promise<unknown> => import("../cli/main.ts");
