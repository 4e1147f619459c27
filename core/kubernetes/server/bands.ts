/**
 * Kubernetes keeps the low end of a range for those who name a port or an address, such as 10.96.0.10 of the cluster's DNS: it draws from
 * there only when all above is taken (KEP-3070, KEP-3668).
 */

/** How many at the low end are kept: one in `share`, at least 16, at most `most`; none of a range no larger than 16. */
export function keptOf(size: number, share: number, most: number): number {
  return size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / share)), most);
}

/** @param draw from 0 up to 1. @returns a free place from 0 up to `count`; undefined where all are taken */
export function freePlace(
  count: number,
  kept: number,
  isFree: (place: number) => boolean,
  draw: () => number,
): number | undefined {
  const among = (from: number, size: number): number | undefined => {
    const start = Math.floor(draw() * size);
    for (let step = 0; step < size; step++) {
      const place = from + ((start + step) % size);
      if (isFree(place)) return place;
    }
    return undefined;
  };
  return among(kept, count - kept) ?? among(0, kept);
}
