/** jq. The implementation in tools/jq is loaded on first use. */
import type { Commands } from "../command.ts";
import { piecesOf } from "../shared/file-chunks.ts";

export const commands: Commands = {
  jq: async (io, shell) => (await import("../../tools/jq/index.ts")).jq(io, (name) => piecesOf(name, io, shell)),
};
