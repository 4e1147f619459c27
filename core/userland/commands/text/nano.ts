/** HEADER nano */
import type { Commands } from "../command.ts";
import { editor } from "../shared/run-editor.ts";

export const commands: Commands = { nano: editor("nano"), editor: editor("nano") };
