/**
 * Kubernetes reserves the low band of a range for explicitly requested ports and addresses, such as 10.96.0.10 for
 * cluster DNS. Dynamic allocation uses it only when the upper band is full (KEP-3070, KEP-3668).
 */

/** How many at the low end are kept: one in `share`, at least 16, at most `most`; none of a range no larger than 16. */
export function staticBandSize(size: number, share: number, most: number): number {
  return size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / share)), most);
}

/** @param draw from 0 up to 1. @returns a free place from 0 up to `count`; undefined where all are taken */
export function freeOffset(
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
