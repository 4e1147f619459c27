/** The version and the commit that a build reports. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { manifest, project } from "./freshness.mjs";

/** @param {...string} args @returns {string} "" if it fails */
function git(...args) {
  return spawnSync("git", args, { cwd: project, encoding: "utf8" }).stdout?.trim() ?? "";
}

/**
 * package.json has a release's version from the release commit until the next development version is started. Only
 * the unchanged, tagged commit reports that version as it is. Outside a git checkout, package.json is all there is.
 * @returns {Record<string, string>} the constants of core/cli/build-identity.ts, as esbuild's `define` takes them
 */
export function identityConstants() {
  const { version } = manifest;
  const commit = existsSync(join(project, ".git"))
    ? git("describe", "--always", "--dirty", "--abbrev=8", "--exclude=*")
    : "";
  const isTagged = () => !commit.endsWith("-dirty") && git("tag", "--points-at", "HEAD", `v${version}`) !== "";
  return {
    QUORUM_LAB_VERSION: JSON.stringify(
      commit === "" || version.includes("-") || isTagged() ? version : `${version}+${commit}`,
    ),
    QUORUM_LAB_COMMIT: JSON.stringify(commit),
  };
}
