import { addressBookOf, hostOf } from "../host-address-book.ts";
import { runAsProcess } from "../node-io.ts";
import { kubeApiserver } from "./run.ts";
import { enterRoot } from "../../base/platform/confinement/server-process.ts";

const NODE = "--quorum-lab-node";

enterRoot(process.env);

/** On a lab host, names resolve through its address book, and the simulated node has the host's name. */
void runAsProcess((io) => {
  const host = hostOf(io.env);
  const named = host === undefined || io.argv.some((word) => word === NODE || word.startsWith(`${NODE}=`));
  return kubeApiserver({
    ...io,
    addressBook: addressBookOf(io.env),
    argv: named ? io.argv : [...io.argv, `${NODE}=${host.self}`],
  });
});
