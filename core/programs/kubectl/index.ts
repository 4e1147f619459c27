/** The built-in kubectl for lab hosts: an HTTPS client of the API server whose output matches kubectl 1.32. */
import type { Program } from "../program.ts";
import { runKubectl } from "./command.ts";
import { root } from "./root.ts";

export const kubectl: Program = (io) => runKubectl(root, io);
