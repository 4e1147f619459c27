/** `npm run real-kubernetes`: builds the pinned Kubernetes releases, unless already built. The current release is last. */
import { buildAll } from "../go-build.ts";
import { currentKubernetes, nextKubernetes } from "./releases.ts";

buildAll([nextKubernetes, currentKubernetes].map((release) => [`Kubernetes ${release.version}`, release]));
