/**
 * The images of a lab's hosts. There is no registry and nothing is unpacked: an image of ours stands for the lab's own programs, any other
 * for a container in which nothing runs, which its log says.
 */
import { createHash } from "node:crypto";
import { VERSION_VARIABLE } from "../../ground/platform/etcd-versions.ts";

export const etcdImage = (version: string): string => `registry.k8s.io/etcd:${version}-0`;
export const APISERVER_IMAGE = "registry.k8s.io/kube-apiserver:v1.32.4";
export const PAUSE_IMAGE = "registry.k8s.io/pause:3.10";

interface KnownImage {
  readonly tags: RegExp;
  /** that its containers can run; empty: nothing does, and it is said */
  readonly programs: readonly string[];
  readonly bytes: number;
}

/** Of Kubernetes' own registry, in which there is nothing else. */
const KUBERNETES: Readonly<Record<string, KnownImage>> = {
  etcd: { tags: /^3\.[67]\.\d+-\d+$/, programs: ["etcd", "etcdctl", "etcdutl"], bytes: 24_120_320 },
  "kube-apiserver": { tags: /^v1\.32\.\d+$/, programs: ["kube-apiserver"], bytes: 28_679_230 },
  "kube-controller-manager": { tags: /^v1\.\d+\.\d+$/, programs: [], bytes: 26_267_962 },
  "kube-scheduler": { tags: /^v1\.\d+\.\d+$/, programs: [], bytes: 20_657_902 },
  "kube-proxy": { tags: /^v1\.\d+\.\d+$/, programs: [], bytes: 30_909_682 },
  "coredns/coredns": { tags: /^v1\.\d+\.\d+$/, programs: [], bytes: 18_562_039 },
  pause: { tags: /^3\.\d+(\.\d+)?$/, programs: [], bytes: 320_368 },
};

export interface Image {
  /** with its tag, and its registry */
  readonly name: string;
  readonly repository: string;
  readonly tag: string;
  /** sha256:... */
  readonly id: string;
  readonly bytes: number;
  readonly programs: readonly string[];
}

/** Where an image cannot be had, with containerd's words. */
export class ImageError extends Error {
  override readonly name = "ImageError";
  constructor(
    readonly code: "ErrImagePull" | "InvalidImageName",
    message: string,
  ) {
    super(message);
  }
}

/** @throws ImageError */
export function imageNamed(given: string): Image {
  const match = /^((?:[a-z0-9.-]+(?::\d+)?\/)?(?:[a-z0-9._-]+\/)*[a-z0-9._-]+)(?::([\w][\w.-]{0,127}))?(@sha256:[0-9a-f]{64})?$/.exec(given);
  if (match === null)
    throw new ImageError(
      "InvalidImageName",
      `Failed to apply default image tag ${JSON.stringify(given)}: couldn't parse image name ${JSON.stringify(given)}: invalid reference format`,
    );
  const [, path = "", tag = "latest"] = match;
  const repository = /^[^/]+[.:][^/]*\//.test(path) ? path : `docker.io/${path.includes("/") ? path : `library/${path}`}`;
  const name = `${repository}:${tag}`;
  const id = `sha256:${createHash("sha256").update(name).digest("hex")}`;
  const below = /^registry\.k8s\.io\/(.+)$/.exec(repository)?.[1];
  if (below === undefined) return { name, repository, tag, id, bytes: 71_005_258, programs: [] };
  const known = KUBERNETES[below];
  if (known === undefined || !known.tags.test(tag)) {
    throw new ImageError(
      "ErrImagePull",
      `rpc error: code = NotFound desc = failed to pull and unpack image ${JSON.stringify(name)}: failed to resolve reference ${JSON.stringify(name)}: ${name}: not found`,
    );
  }
  return { name, repository, tag, id, bytes: known.bytes, programs: known.programs };
}

/** What the programs of an image find in their environment: those of etcd's are of the version that its tag names. */
export function environmentOf({ programs, tag }: Image): Readonly<Record<string, string>> {
  return programs.includes("etcd") ? { [VERSION_VARIABLE]: tag.split("-")[0]! } : {};
}
