/** openssl and cfssl: certificates made by hand, as guides for etcd and Kubernetes make them. */
import type { Commands } from "./command.ts";
import { program } from "./program.ts";

const cfssl = program("cfssl");

export const commands: Commands = {
  openssl: program("openssl"),
  cfssl,
  cfssljson: program("cfssljson"),
  // once a program of its own
  "cfssl-certinfo": (io, shell) => cfssl({ ...io, argv: ["certinfo", ...io.argv] }, shell),
};
