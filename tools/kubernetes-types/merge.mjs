/**
 * Merges the releases of an API package into one description that decodes what any of them has stored.
 *
 * @typedef {import("./read-package.mjs").Field} Field
 * @typedef {import("./read-package.mjs").Package} Package
 * @typedef {Package & { kinds: Map<string, import("./read-package.mjs").Kind & { since: number }> }} Merged
 */

/**
 * Go writes every field that is not a pointer, even if it is empty. So a field that only some releases have is printed
 * exactly if it was stored, as a pointer is, and never added to the objects of a release that lacks it.
 * @param {Field} field @returns {Field}
 */
const ifStored = (field) => (field.always ? { ...field, always: false, pointer: true } : field);

/** @param {string} name @param {Field[][]} releases the oldest first @returns {Field[]} */
function mergeFields(name, releases) {
  const byNumber = new Map();
  for (const field of releases.toReversed().flat()) if (!byNumber.has(field.no)) byNumber.set(field.no, field);
  const fields = [...byNumber.values()].map((field) =>
    releases.every((release) => release.some(({ no }) => no === field.no)) ? field : ifStored(field),
  );
  const names = fields.filter(({ inline }) => !inline).map((field) => field.name);
  if (new Set(names).size < names.length) throw new Error(`${name} has used one JSON name for two field numbers`);
  return fields;
}

/** @param {{ minor: number, found: Package }[]} releases the oldest first @returns {Merged} */
export function mergeReleases(releases) {
  const { apiVersion } = releases.at(-1).found;
  const names = new Set(releases.flatMap(({ found }) => [...found.messages.keys()]));
  const messages = [...names].sort().map((name) => {
    const history = releases.map(({ found }) => found.messages.get(name)).filter((fields) => fields !== undefined);
    return [name, mergeFields(`${apiVersion} ${name}`, history)];
  });
  const kinds = new Map();
  for (const { minor, found } of releases) {
    // A kind can leave its package earlier than planned.
    for (const [name, kind] of kinds) if (!found.kinds.has(name)) kind.removed = Math.min(kind.removed ?? minor, minor);
    for (const [name, kind] of found.kinds) kinds.set(name, { ...kind, since: kinds.get(name)?.since ?? minor });
  }
  return { apiVersion, messages: new Map(messages), kinds };
}
