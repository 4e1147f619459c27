/** resource.k8s.io up to v1beta1, where the fields of devices and requests are grouped differently. */
import type { KubeObject } from "../../schema/object.ts";
import { at } from "../../server/objects/kube-object.ts";
import { type Conversion, type Conversions, inVersions, nest, objectsAt, unnest } from "./step.ts";

function requestsAt(path: string): Conversion {
  return {
    up(object) {
      for (const request of objectsAt(object, path)) {
        if (request["deviceClassName"]) nest(request, "exactly", ["name", "firstAvailable"]);
        else delete request["deviceClassName"];
      }
    },
    down(object) {
      for (const request of objectsAt(object, path)) unnest(request, "exactly");
    },
  };
}

const SLICE = {
  up(object: KubeObject): void {
    for (const device of objectsAt(object, "spec.devices[]")) unnest(device, "basic");
  },
  down(object: KubeObject): void {
    for (const device of objectsAt(object, "spec.devices[]")) nest(device, "basic", ["name"]);
  },
};

function mapCapacities(slice: KubeObject, convert: (capacity: unknown) => unknown): void {
  for (const capacities of objectsAt(slice, "spec.devices[].capacity"))
    for (const [name, capacity] of Object.entries(capacities)) capacities[name] = convert(capacity);
}

/** A capacity is only a quantity here. */
const ALPHA_SLICE: Conversion = {
  up(object) {
    SLICE.up(object);
    mapCapacities(object, (value) => ({ value }));
  },
  down(object) {
    // A capacity with more than a value is left unchanged, and then fails the fit check.
    mapCapacities(object, (capacity) => (at(capacity, "requestPolicy") ? capacity : at(capacity, "value")));
    SLICE.down(object);
  },
};

const VERSIONS = ["resource.k8s.io/v1alpha3", "resource.k8s.io/v1beta1"];

export const DEVICES: Conversions = {
  ...inVersions("ResourceClaim", VERSIONS, requestsAt("spec.devices.requests[]")),
  ...inVersions("ResourceClaimTemplate", VERSIONS, requestsAt("spec.spec.devices.requests[]")),
  "resource.k8s.io/v1alpha3 ResourceSlice": ALPHA_SLICE,
  "resource.k8s.io/v1beta1 ResourceSlice": SLICE,
};
