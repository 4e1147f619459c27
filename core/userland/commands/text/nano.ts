/** nano, also installed as `editor`. The implementation is in editors/. */
import type { Commands } from "../command.ts";
import { editorCommand } from "../shared/run-editor.ts";

export const commands: Commands = { nano: editorCommand("nano"), editor: editorCommand("nano") };
