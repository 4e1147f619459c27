/** resource.k8s.io/v1beta1, which groups the fields of devices and requests differently from the later versions. */
import { type Conversion, type Conversions, nest, objectsAt, unnest } from "./step.ts";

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

export const DEVICES: Conversions = {
  "resource.k8s.io/v1beta1 ResourceClaim": requestsAt("spec.devices.requests[]"),
  "resource.k8s.io/v1beta1 ResourceClaimTemplate": requestsAt("spec.spec.devices.requests[]"),
  "resource.k8s.io/v1beta1 ResourceSlice": {
    up(object) {
      for (const device of objectsAt(object, "spec.devices[]")) unnest(device, "basic");
    },
    down(object) {
      for (const device of objectsAt(object, "spec.devices[]")) nest(device, "basic", ["name"]);
    },
  },
};
