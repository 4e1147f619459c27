/** Which build of Quorum Lab this is. */

/** Defined by the build: see tools/build-identity.mjs. */
declare const QUORUM_LAB_VERSION: string, QUORUM_LAB_COMMIT: string;

export interface BuildIdentity {
  /** "0.3.0" for a release, "0.4.0-dev" between releases, "0.3.0+COMMIT" for a commit that lacks the tag of its version */
  readonly version: string;
  /** "" if it was not built in a git checkout */
  readonly commit: string;
}

export const thisBuild = (): BuildIdentity => ({ version: QUORUM_LAB_VERSION, commit: QUORUM_LAB_COMMIT });

export const isRelease = ({ version }: BuildIdentity): boolean => /^[\d.]+$/.test(version);

/** What `--version` prints. */
export function versionLine(build: BuildIdentity): string {
  const [version = "", untagged] = build.version.split("+");
  const notes = [
    ...(build.commit === "" ? [] : [`commit ${build.commit}`]),
    ...(isRelease(build) ? [] : [untagged === undefined ? "development build" : "not the tagged release"]),
  ];
  return `quorum-lab ${version}${notes.length === 0 ? "" : ` (${notes.join(", ")})`}`;
}
