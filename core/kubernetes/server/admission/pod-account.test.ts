import { expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { applyServiceAccount } from "./pod-account.ts";
import { BUILT_IN, typeName } from "../served-type.ts";

const pods = BUILT_IN.find((type) => typeName(type) === "pods")!;
const PLACE = "/var/run/secrets/kubernetes.io/serviceaccount";

const pod = (serviceAccountName: string, more: object = {}): KubeObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", namespace: "shop" },
  spec: { serviceAccountName, containers: [{ name: "c" }], ...more },
});

/** @param after the number of lookups that fail first */
function give(object: KubeObject, account: object | undefined, after = 0): Promise<void> {
  let looks = 0;
  return applyServiceAccount(pods, object, {
    serviceAccount: () => Promise.resolve(looks++ < after ? undefined : (account as KubeObject | undefined)),
    pause: () => Promise.resolve(),
    newSuffix: () => "x7k2q",
  });
}

it("mounts the service account token in every container that has no mount at that path", async () => {
  const own = { name: "own", volumeMounts: [{ name: "v", mountPath: PLACE }] };
  const object = pod("robot", { containers: [{ name: "c" }, own] });
  await give(object, { imagePullSecrets: [{ name: "registry" }] });
  expect(object["spec"]).toMatchObject({
    containers: [{ volumeMounts: [{ name: "kube-api-access-x7k2q", readOnly: true, mountPath: PLACE }] }, own],
    volumes: [{ name: "kube-api-access-x7k2q", projected: { defaultMode: 420 } }],
    imagePullSecrets: [{ name: "registry" }],
  });
});

it("mounts no token if the service account or the pod opts out", async () => {
  for (const [object, account] of [
    [pod("robot"), { automountServiceAccountToken: false }],
    [pod("robot", { automountServiceAccountToken: false }), {}],
  ] as const) {
    await give(object, account);
    expect(object["spec"]).not.toHaveProperty("volumes");
  }
});

it("waits only for the default service account of a new namespace", async () => {
  await give(pod("default"), {}, 3);
  await expect(give(pod("robot"), {}, 1)).rejects.toMatchObject({
    code: 403,
    message: 'pods "web" is forbidden: error looking up service account shop/robot: serviceaccount "robot" not found',
  });
  await expect(give(pod("default"), undefined)).rejects.toMatchObject({ code: 403 });
});

it("leaves a mirror pod unchanged", async () => {
  const object = pod("");
  object.metadata.annotations = { "kubernetes.io/config.mirror": "x" };
  const before = structuredClone(object);
  await give(object, undefined);
  expect(object).toEqual(before);
});
