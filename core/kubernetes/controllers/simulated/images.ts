/**
 * Decides whether the image of a simulated container can be pulled. There is no registry, so every image exists unless
 * it clearly does not: a typo in a well-known name, an impossible tag for such an image, or a name that says it is
 * missing. Pure.
 */

const WELL_KNOWN =
  "alpine busybox debian httpd mariadb memcached mongo mysql nginx postgres python rabbitmq redis ubuntu".split(" ");
const TAG =
  /^(v?\d{1,2}(\.\d{1,2}){0,3}|latest|stable|mainline|edge|alpine[\d.]*|slim|perl|musl|glibc|uclibc|management|bookworm|bullseye|trixie|focal|jammy|noble)(-|$)/;
const ABSENT = /non-?exist|not-?exist|not-?found|no-?such|invalid|missing|unknown/;
const REFERENCE =
  /^((?:[a-zA-Z0-9.-]+(?::\d+)?\/)?(?:[a-z0-9._-]+\/)*[a-z0-9._-]+)(?::(\w[\w.-]{0,127}))?(@sha256:[0-9a-f]{64})?$/;

/** Whether the names differ by one inserted, deleted or replaced letter, or by two swapped letters. */
function isSlip(typed: string, meant: string): boolean {
  let at = 0;
  while (at < meant.length && typed[at] === meant[at]) at++;
  const [a, b] = [typed.slice(at), meant.slice(at)];
  return (
    a !== b &&
    (a.slice(1) === b ||
      a === b.slice(1) ||
      a.slice(1) === b.slice(1) ||
      a === `${b[1] ?? ""}${b[0] ?? ""}${b.slice(2)}`)
  );
}

/** Parses an image reference and fills in the defaults; undefined if it is invalid. */
export function referenceOf(image: string): { readonly repository: string; readonly tag: string } | undefined {
  const [, path, tag = "latest"] = REFERENCE.exec(image) ?? [];
  if (path === undefined) return undefined;
  return {
    repository: /^[^/]+[.:][^/]*\//.test(path) ? path : `docker.io/${path.includes("/") ? path : `library/${path}`}`,
    tag,
  };
}

/** "nginx" for docker.io/library/nginx:1.27; "" for an image that is not an official one. */
export const officialName = (image: string): string =>
  /^docker\.io\/library\/(.+)$/.exec(referenceOf(image)?.repository ?? "")?.[1] ?? "";

export const badName = (image: string): string =>
  `Failed to apply default image tag ${JSON.stringify(image)}: couldn't parse image name ${JSON.stringify(image)}: invalid reference format`;

export const notPulled = (name: string, why = `${name}: not found`): string =>
  `failed to pull and unpack image ${JSON.stringify(name)}: failed to resolve reference ${JSON.stringify(name)}: ${why}`;

/** @returns undefined if the image exists, otherwise containerd's error message */
export function pullProblem(
  image: string,
): { readonly reason: "InvalidImageName" | "ErrImagePull"; readonly message: string } | undefined {
  const reference = referenceOf(image);
  if (reference === undefined) return { reason: "InvalidImageName", message: badName(image) };
  const { repository, tag } = reference;
  const [name, short] = [`${repository}:${tag}`, officialName(image)];
  if (ABSENT.test(repository) || WELL_KNOWN.some((one) => isSlip(short, one)))
    return {
      reason: "ErrImagePull",
      message: notPulled(
        name,
        "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed",
      ),
    };
  if (ABSENT.test(tag) || (WELL_KNOWN.includes(short) && !TAG.test(tag)))
    return { reason: "ErrImagePull", message: `rpc error: code = NotFound desc = ${notPulled(name)}` };
  return undefined;
}
