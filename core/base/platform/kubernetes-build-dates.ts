/** The build dates that Kubernetes programs report. */
import { compareReleases } from "./kubernetes-versions.ts";

/** The time of each release's tag, from the Go module k8s.io/kubernetes; oldest release first. */
const DATES: readonly (readonly [release: string, date: string])[] = [
  ["v1.32.3", "2025-03-12T03:34:34Z"],
  ["v1.32.4", "2025-04-22T15:56:13Z"],
  ["v1.32.5", "2025-05-15T09:05:02Z"],
  ["v1.33.0", "2025-04-23T13:00:13Z"],
  ["v1.33.1", "2025-05-15T08:19:07Z"],
  ["v1.33.2", "2025-06-18T17:56:21Z"],
  ["v1.36.3", "2026-07-22T18:07:38Z"],
  ["v1.36.7", "2026-11-25T10:40:27Z"],
  ["v1.36.8", "2026-12-08T22:09:26Z"],
  ["v1.37.1", "2026-09-23T17:06:22Z"],
  ["v1.37.2", "2026-10-27T12:01:04Z"],
  ["v1.37.3", "2026-11-25T10:39:40Z"],
];

/** An image tag can name a release that is not listed. That release gets the date of the listed release before it. */
export const buildDateOf = (release: string): string =>
  (DATES.findLast(([listed]) => compareReleases(listed, release) <= 0) ?? DATES[0]!)[1];
