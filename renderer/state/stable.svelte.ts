/**
 * For `$derived.by`: the result keeps its identity while its contents stay equal, so that nothing renders again. The
 * lab's state is replaced several times a second, and much that is derived from it rarely changes.
 * @param compute returns JSON data
 */
export function stable<T>(compute: () => T): () => T {
  const json = $derived(JSON.stringify(compute()));
  return () => JSON.parse(json) as T;
}
