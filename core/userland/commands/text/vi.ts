/** vi, vim and view. The implementation is in editors/. */
import type { Commands } from "../command.ts";
import { editorCommand } from "../shared/run-editor.ts";

export const commands: Commands = { vi: editorCommand("vi"), vim: editorCommand("vi"), view: editorCommand("vi") };
