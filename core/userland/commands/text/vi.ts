/** vi, vim and view. The implementation is in editors/. */
import type { Commands } from "../command.ts";
import { editor } from "../shared/run-editor.ts";

export const commands: Commands = { vi: editor("vi"), vim: editor("vi"), view: editor("vi") };
