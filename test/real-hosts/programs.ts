/** Builds the programs of the real hosts, unless already built, and prints their directories for `hosts/real-hosts`. */
import { buildAll } from "../peers/go-build.ts";
import { realCrictl } from "../peers/go-programs.ts";
import { newestOf } from "../peers/real-etcd/releases.ts";
import { currentKubernetes } from "../peers/real-kubernetes/releases.ts";

buildAll([
  ["kubernetes", currentKubernetes],
  ["etcd", newestOf("3.6")],
  ["crictl", realCrictl],
]);
