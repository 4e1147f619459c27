/**
 * Our programs accept every flag that the upstream programs list in their help, so production units and manifests start
 * here.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { componentFlags } from "../../core/hosts/control-plane/flags.ts";
import { parseFlags } from "../../core/programs/kube-apiserver/flags.ts";

const directory = dirname(process.env["PEER_KUBE_APISERVER"] ?? "/none/none");

for (const name of ["kube-apiserver", "kube-scheduler", "kube-controller-manager", "kubelet"] as const) {
  it.skipIf(!existsSync(join(directory, name)))(
    `${name} accepts the flags of the upstream program (needs it beside PEER_KUBE_APISERVER)`,
    () => {
      const { stdout } = spawnSync(join(directory, name), ["--help"], { encoding: "utf8" });
      const flags = [...stdout.matchAll(/^ {2,6}(?:-\w, )?(--[\w-]+)/gm)]
        .map((found) => found[1]!)
        .filter((flag) => flag !== "--help" && flag !== "--version");
      const isUnknown = (flag: string): boolean => {
        try {
          if (name === "kube-apiserver") parseFlags([`${flag}=1`]);
          else componentFlags(name, [`${flag}=1`]);
          return false;
        } catch (error) {
          return String(error).includes("unknown flag");
        }
      };
      expect(flags.length).toBeGreaterThan(40);
      expect([...flags, "--no-such-flag"].filter(isUnknown)).toEqual(["--no-such-flag"]);
    },
  );
}
