import { expect, it } from "vitest";
import { imageNamed, simulationNote } from "./images.ts";

it.for([
  ["ghcr.io/kube-vip/kube-vip:v0.8.9", "kube-vip is not implemented, so no host gets its address"],
  ["osixia/keepalived:2.0.20", "only a static pod with hostNetwork: true runs its program"],
  ["nginx", "this container is simulated and runs nothing"],
])("a container of %s that runs nothing says why", ([image, reason]) => {
  expect(simulationNote(imageNamed(image!))).toContain(reason);
});
