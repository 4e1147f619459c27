/** The order in which Kubernetes prefers the versions of an API group. */

/** GA before beta before alpha, then the higher numbers; names of another form come last (apimachinery pkg/version). */
export function byPriority(a: string, b: string): number {
  const rank = (version: string): number[] => {
    const [, major, level = "", minor = 0] = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version) ?? [];
    return major === undefined ? [-1, 0, 0] : [["alpha", "beta", ""].indexOf(level), Number(major), Number(minor)];
  };
  const [left, right] = [rank(a), rank(b)];
  return right.map((one, index) => one - left[index]!).find((difference) => difference !== 0) ?? (a < b ? -1 : 1);
}
