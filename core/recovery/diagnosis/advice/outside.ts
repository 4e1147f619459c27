/** Advice for causes outside etcd: in a client's settings, or in the pod that should run it. */
import { type Adviser, harmless, step } from "./common.ts";

export const OUTSIDE_ADVICE = {
  // https://github.com/patroni/patroni/issues/2249 and https://patroni.readthedocs.io/en/latest/yaml_configuration.html
  "v2-api-disabled": () =>
    harmless("", [
      step("In Patroni's configuration, rename the section `etcd` to `etcd3`, and restart Patroni."),
      step(
        "If Patroni has already run with the v2 API, its keys are not visible through v3. Then change all of its nodes together.",
      ),
    ]),
  "image-unavailable": () =>
    harmless("", [
      step(
        "Read the registry's answer in the events of `kubectl describe pod`. Correct the image's name or tag, the pull secret, or the node's access to the registry.",
      ),
    ]),
  "pod-unschedulable": () =>
    harmless(
      "",
      [
        step(
          "Provide what the event names. For an unbound PersistentVolumeClaim, check that its storage class exists and has a provisioner, or create a volume for it.",
        ),
      ],
      "Do not delete a claim that has been bound before: its volume has the member's data.",
    ),
} satisfies Record<string, Adviser>;
