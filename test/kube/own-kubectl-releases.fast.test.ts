/**
 * Our kubectl as the releases before and after that of a new lab, for which CI has no real kubectl. The expected
 * output follows the source of k8s.io/kubectl, except that the warning about versions has the wording of 1.34.
 */
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { KUBERNETES_VARIABLE } from "../../core/base/platform/kubernetes-versions.ts";
import { ApiServer } from "./api-server.ts";

const server = new ApiServer();
const shop = join(import.meta.dirname, "typed/shop.yaml");
const described = join(import.meta.dirname, "described.yaml");

async function output(release: string, line: string): Promise<string> {
  const words = line.split(" ").map((word) => (word === "SHOP" ? shop : word));
  const { stdout, stderr } = await server.own(words, undefined, { [KUBERNETES_VARIABLE]: release });
  return stdout + stderr;
}

beforeAll(async () => {
  await server.serve("--quorum-lab-controllers=false");
  for (const words of [
    ["apply", "-f", shop],
    ["create", "-f", described],
    ["set", "image", "deploy/web", "nginx=changed"],
  ])
    expect(await server.own(words)).toMatchObject({ code: 0 });
});
afterAll(() => server.close());

describe("kubectl 1.32 keeps its output", () => {
  it.each<[string, RegExp]>([
    ["version --client", /^Client Version: v1.32.4\nKustomize Version: v5.5.0\n$/],
    ["version", /\nWarning: version difference between client \(1.32\) and server \(1.\d+\) exceeds/],
    ["version --warnings-as-errors", /\nerror: version difference/],
    ["delete cm settings --dry-run=client", /^configmap "settings" deleted \(dry run\)\n$/],
    ["create cj a --image=b --schedule=@daily --dry-run=client -o yaml", /(creationTimestamp: null[^]*){3}/],
    ["run a --image=b --dry-run=client -o yaml", /^ {2}creationTimestamp: null$/m],
    [
      "autoscale deploy web --max=2 --cpu-percent=5 --dry-run=client -o yaml",
      /^apiVersion: autoscaling\/v1\n[^]*: 0\n$/,
    ],
    ["config view", /^preferences: \{\}$/m],
    ["label pod alone tier=backend app- --dry-run=client", /^pod\/alone labeled/],
    ["scale deploy web --replicas=3 --dry-run=client -o jsonpath={.spec.replicas}", /^1$/],
    ["apply -f SHOP -l app=web --dry-run=client -o jsonpath={..containers[0].image}", /^changed$/],
    ["rollout undo deploy/web", /^error: no rollout history found/],
    ["wait pod/alone --for=condition=Ready --for=create --timeout=0", /^pod\/alone condition met\n$/],
    ["logs alone -c nosuch", /not valid for pod alone\n$/],
    ["logs alone -c a -f -p", /^Error from server/],
    ["describe -n field pod etcd-oth", / {2}Back-off restarting failed container etcd\n/],
    ["describe -n field pod rich", /Ports: +80\/TCP, 53\/UDP\n[^]*#failure=3[^]*SecretOptionalName: +<nil>/],
    ["describe -n field sa default", /pull \(not found\)\nMountable secrets: +<none>\nTokens: /],
    ["describe node n1", /Kube-Proxy Version:/],
  ])("%s", async (line, expected) => expect(await output("v1.32.4", line)).toMatch(expected));
});

describe("kubectl 1.37", () => {
  it.each<[string, RegExp]>([
    ["version", /^Client Version: v1.37.3\nKustomize Version: v5.8.1\nServer Version: \S+\n$/],
    ["describe -n field pod rich", /period=10s successThreshold=1 failureThreshold=3\n/],
    [
      "describe -n field sts db",
      /\nService Name: +db\nPod Management Policy: +OrderedReady\n[^]*Policy:\n {2}WhenDeleted: +Retain\n {2}WhenScaled: +Retain\nPods Status/,
    ],
    ["get pdb.hpa", /^error: the server doesn't have a resource type "pdb" in group "hpa"\n$/],
    [
      "get pod alone -L app -o custom-columns=NAME:.metadata.name",
      /^NAME\nalone\nlab: the real kubectl v1.37.3 refuses .*\n$/,
    ],
    ["get pod alone -o custom-columns=APP:.metadata.labels.app", /^APP\nalone\n$/],
    ["run a --image=b --restart=x", /^error: invalid restart policy: x, valid values are: Always, OnFailure, Never\n$/],
    ["run a --image=b --port=80 --expose --dry-run=client -o name", /^pod\/a\nservice\/a\n$/],
    ["explain cm -R --max-depth=1", /\n {2}metadata\t<ObjectMeta>\n\n$/],
    ["explain cm --max-depth=1", /^error: --max-depth requires --recursive\n$/],
  ])("%s", async (line, expected) => expect(await output("v1.37.3", line)).toMatch(expected));
});
