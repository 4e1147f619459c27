/**
 * Kubernetes reserves the low band of a range for explicitly requested ports and addresses, such as 10.96.0.10 for
 * cluster DNS. Dynamic allocation uses it only when the upper band is full (KEP-3070, KEP-3668).
 */

/** The size of the lower band: 1/`share` of the range, at least 16 and at most `most`; 0 for a range of 16 or fewer. */
export function staticBandSize(size: number, share: number, most: number): number {
  return size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / share)), most);
}

/**
 * @param draw a random number from 0 up to 1 @returns a free offset from 0 up to `count`; undefined if all are taken
 */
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
