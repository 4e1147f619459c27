/** Opens a lab of a recent stored set with the built program. `opens-ecb14fef.test.ts` checks the rest of that set. */
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { expectInLab } from "./expectations.ts";
import { canUseSets, StoredSet } from "./stored-set.ts";

it.skipIf(!canUseSets)(
  "the library and the kubeadm lab stored by ecb14fef still open (Linux; npm run build)",
  async () => {
    const set = new StoredSet(join(import.meta.dirname, "ecb14fef.tar.gz"));
    onTestFinished(() => set.remove());
    expect(JSON.parse(await set.perform({ args: ["lab", "list", "--json"] }))).toMatchObject([
      { id: "kube", problem: "" },
      { id: "sites", problem: "" },
    ]);
    await expectInLab(set, "kube", [
      ["until kubectl get namespace shop > /dev/null 2>&1; do sleep 0.5; done"],
      [
        "kubectl get nodes -L topology.kubernetes.io/zone --no-headers | awk '{ print $1, $2, $3, $5, $6 }'",
        "m1 Ready control-plane v1.36.7 eu-1a",
      ],
      ["kubectl -n shop get deployment web --no-headers | awk '{ print $2 }'", "2/2"],
      ["kubectl -n shop get configmap facts -o jsonpath='{.data.colour}'; echo", "green"],
      ["kubectl -n shop get secret pass -o jsonpath='{.data.word}' | base64 -d; echo", "correct-horse"],
      ["kubectl -n shop get configmap old 2>&1", 'Error from server (NotFound): configmaps "old" not found'],
    ]);
  },
);
