/** Which versions are offered, and the conversions between them. */
import { describe, expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { asServed, clusterApis, servedVersions, upstreamResources } from "../index.ts";
import { kindVersions } from "../kinds.ts";

const object = (apiVersion: string, kind: string, rest: object): KubeObject =>
  structuredClone({ apiVersion, kind, metadata: { name: "a" }, ...rest });

describe("servedVersions", () => {
  function versions(plural: string, stored: string, ...apiServices: string[]): string {
    const resource = upstreamResources().find((one) => one.plural === plural)!;
    const cluster = clusterApis(apiServices.length > 0 ? ["v1.", ...apiServices] : []);
    return servedVersions(resource, stored, cluster)
      .map((one) => one.split("/").at(-1))
      .join(" ");
  }

  it("offers the stable versions for an unknown cluster", () => {
    expect(versions("horizontalpodautoscalers", "autoscaling/v1")).toBe("v2 v1");
    expect(versions("ingresses", "extensions/v1beta1")).toBe("v1");
  });

  it("offers only the stored version if there is no conversion", () => {
    expect(versions("resourceclaims", "resource.k8s.io/v1alpha2")).toBe("v1alpha2");
    expect(versions("pods", "v7")).toBe("v7");
  });

  it("offers the versions that the cluster served", () => {
    const [stable, beta] = ["v1.networking.k8s.io", "v1beta1.networking.k8s.io"];
    expect(versions("servicecidrs", "networking.k8s.io/v1beta1", stable, beta)).toBe("v1beta1");
    expect(versions("servicecidrs", "networking.k8s.io/v1beta1", stable)).toBe("v1");
    expect(versions("servicecidrs", "networking.k8s.io/v1beta1", stable, beta, "v1.resource.k8s.io")).toBe(
      "v1 v1beta1",
    );
    // The group version is served for other kinds, long after Ingress has left it.
    expect(versions("ingresses", "networking.k8s.io/v1beta1", stable, beta, "v2.autoscaling")).toBe("v1");
  });
});

const TO_STABLE: readonly (readonly [from: string, to: string, kind: string, stored: object, served: object])[] = [
  ["batch/v1beta1", "batch/v1", "CronJob", { spec: { schedule: "@daily" } }, { spec: { schedule: "@daily" } }],
  [
    "extensions/v1beta1",
    "networking.k8s.io/v1",
    "Ingress",
    {
      spec: {
        backend: { serviceName: "a", servicePort: 80 },
        rules: [{ http: { paths: [{ backend: { serviceName: "b", servicePort: "http" } }] } }],
      },
    },
    {
      spec: {
        defaultBackend: { service: { name: "a", port: { number: 80 } } },
        rules: [
          {
            http: {
              paths: [
                { pathType: "ImplementationSpecific", backend: { service: { name: "b", port: { name: "http" } } } },
              ],
            },
          },
        ],
      },
    },
  ],
  [
    "policy/v1beta1",
    "policy/v1",
    "PodDisruptionBudget",
    { spec: { selector: {} } },
    {
      spec: {
        selector: {
          matchExpressions: [{ key: "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match", operator: "Exists" }],
        },
      },
    },
  ],
  [
    "discovery.k8s.io/v1beta1",
    "discovery.k8s.io/v1",
    "EndpointSlice",
    {
      endpoints: [
        { nodeName: "n", topology: { "kubernetes.io/hostname": "n", "topology.kubernetes.io/zone": "z", rack: "r" } },
      ],
    },
    { endpoints: [{ nodeName: "n", zone: "z", deprecatedTopology: { rack: "r" } }] },
  ],
  [
    "flowcontrol.apiserver.k8s.io/v1beta2",
    "flowcontrol.apiserver.k8s.io/v1",
    "PriorityLevelConfiguration",
    { spec: { limited: { assuredConcurrencyShares: 5 } } },
    { spec: { limited: { nominalConcurrencyShares: 5 } } },
  ],
  [
    "apps/v1beta1",
    "apps/v1",
    "Deployment",
    { spec: { rollbackTo: { revision: 3 } } },
    { metadata: { annotations: { "deprecated.deployment.rollback.to": "3" } } },
  ],
  [
    "extensions/v1beta1",
    "apps/v1",
    "DaemonSet",
    { spec: { templateGeneration: 2 } },
    { metadata: { annotations: { "deprecated.daemonset.template.generation": "2" } } },
  ],
  [
    "apiextensions.k8s.io/v1beta1",
    "apiextensions.k8s.io/v1",
    "CustomResourceDefinition",
    { spec: { version: "v1", validation: { openAPIV3Schema: { later: 1 } } } },
    { spec: { preserveUnknownFields: true, versions: [{ name: "v1", schema: { openAPIV3Schema: { later: 1 } } }] } },
  ],
  [
    "autoscaling/v1",
    "autoscaling/v2",
    "HorizontalPodAutoscaler",
    { spec: { maxReplicas: 2 } },
    { spec: { metrics: [{ resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 80 } } }] } },
  ],
];

describe("asServed", () => {
  it.each(TO_STABLE)("converts %s to %s: %s", (from, to, kind, stored, served) => {
    expect(asServed(object(from, kind, stored), to)).toMatchObject({ apiVersion: to, ...served });
  });

  it("converts devices and requests in both directions", () => {
    const cases = [
      [
        "ResourceClaim",
        "v1beta1",
        { devices: { requests: [{ name: "r", deviceClassName: "gpu" }] } },
        { devices: { requests: [{ name: "r", exactly: { deviceClassName: "gpu" } }] } },
      ],
      [
        "ResourceSlice",
        "v1alpha3",
        { devices: [{ name: "d", basic: { capacity: { memory: "1Gi" } } }] },
        { devices: [{ name: "d", capacity: { memory: { value: "1Gi" } } }] },
      ],
    ] as const;
    for (const [kind, version, older, newer] of cases) {
      const served = asServed(object(`resource.k8s.io/${version}`, kind, { spec: older }), "resource.k8s.io/v1")!;
      expect(served["spec"]).toMatchObject(newer);
      expect(asServed(served, `resource.k8s.io/${version}`)?.["spec"]).toMatchObject(older);
    }
  });

  it("keeps in annotations what autoscaling/v1 has no field for, and restores it", () => {
    const queue = { describedObject: { kind: "Service", name: "s" }, metric: { name: "queue" } };
    const spec = {
      scaleTargetRef: { kind: "Deployment", name: "web" },
      maxReplicas: 4,
      metrics: [
        { type: "Object", object: { ...queue, target: { type: "AverageValue", averageValue: "2" } } },
        { type: "Resource", resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 50 } } },
      ],
      behavior: { scaleUp: { policies: [{ type: "Pods", value: 4, periodSeconds: 15 }] } },
    };
    const old = asServed(object("autoscaling/v2", "HorizontalPodAutoscaler", { spec }), "autoscaling/v1")!;
    expect(old["spec"]).toMatchObject({ targetCPUUtilizationPercentage: 50 });
    expect(old.metadata.annotations).toEqual({
      "autoscaling.alpha.kubernetes.io/metrics":
        '[{"type":"Object","object":{"target":{"kind":"Service","name":"s"},"metricName":"queue","targetValue":"0","averageValue":"2"}}]',
      "autoscaling.alpha.kubernetes.io/behavior":
        '{"ScaleUp":{"StabilizationWindowSeconds":null,"SelectPolicy":null,"Policies":[{"Type":"Pods","Value":4,"PeriodSeconds":15}],"Tolerance":null},"ScaleDown":null}',
    });
    const restored = asServed(old, "autoscaling/v2")!;
    expect([restored.metadata, restored["spec"]]).toStrictEqual([{ name: "a" }, spec]);
  });

  it("gives a claim without a phase the phase Pending", () => {
    expect(asServed(object("v1", "PersistentVolumeClaim", { status: {} }), "v1")?.["status"]).toEqual({
      phase: "Pending",
    });
  });

  it("refuses a conversion that would lose a field, and leaves the object as it was", () => {
    const spec = { controller: "gpu.example.com", devices: { requests: [{ name: "r", deviceClassName: "gpu" }] } };
    const claim = object("resource.k8s.io/v1alpha3", "ResourceClaim", { spec });
    expect(asServed(claim, "resource.k8s.io/v1")).toBeUndefined();
    expect(claim["spec"]).toEqual(spec);
  });

  it("does not fail on objects of the wrong shape", () => {
    for (const [kind, versions] of kindVersions()) {
      for (const wrong of [
        null,
        "text",
        [null, 1],
        { metrics: [{ object: 1 }], versions: [1], devices: [{ basic: 2 }] },
      ]) {
        const fields = {
          metadata: { annotations: wrong, labels: wrong },
          spec: wrong,
          status: wrong,
          endpoints: wrong,
        };
        const convertAll = (): unknown =>
          versions.map((from) => versions.map((to) => asServed(object(from.apiVersion, kind, fields), to.apiVersion)));
        expect(convertAll, kind).not.toThrow();
      }
    }
  });
});
