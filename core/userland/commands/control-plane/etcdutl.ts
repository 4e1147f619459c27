/** HEADER etcdutl */
import type { Commands } from "../command.ts";
import { ofItsVersion } from "./versioned-program.ts";

export const commands: Commands = { etcdutl: ofItsVersion("etcdutl") };
