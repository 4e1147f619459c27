/** The built-in kubectl for lab hosts: an HTTPS client of the API server, with the output of the host's release. */
import type { Program } from "../program.ts";
import { runKubectl } from "./command.ts";
import { root } from "./root.ts";

export const kubectl: Program = (io) => runKubectl(root, io);
