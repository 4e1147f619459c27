/** nano, also installed as `editor`. The implementation is in editors/. */
import type { Commands } from "../command.ts";
import { editor } from "../shared/run-editor.ts";

export const commands: Commands = { nano: editor("nano"), editor: editor("nano") };
