/**
 * Builds the Debian package with dpkg-deb; electron-builder would download Ruby for it. It needs no maintainer scripts,
 * since dpkg's triggers register menus and file types.
 */
import { execFileSync } from "node:child_process";
import { chmodSync, cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { manifest, project } from "../freshness.mjs";

/** The libraries that Electron links to, except those that GTK depends on. */
const DEPENDS = ["libgtk-3-0t64 | libgtk-3-0", "libasound2t64 | libasound2", "libgbm1", "libnss3", "libudev1"];

const SHARED = {
  "applications/quorum-lab.desktop": "resources/installers/quorum-lab.desktop",
  "mime/packages/quorum-lab.xml": "resources/installers/file-types.xml",
  "icons/hicolor/scalable/apps/quorum-lab.svg": "resources/installers/icon.svg",
  "doc/quorum-lab/copyright": "NOTICE",
};

const run = (program, ...args) => execFileSync(program, args, { encoding: "utf8" }).trim();

const control = (kibibytes) => `Package: ${manifest.name}
Version: ${manifest.version.replace("-", "~")}
Architecture: ${run("dpkg", "--print-architecture")}
Maintainer: ${manifest.author}
Homepage: ${manifest.homepage}
Section: devel
Priority: optional
Installed-Size: ${kibibytes}
Depends: ${DEPENDS.join(", ")}
Recommends: desktop-file-utils, xdg-utils
Description: lab for etcd clusters
 ${manifest.description}
`;

/**
 * @param {string} app the packaged app's directory
 * @param {string} file the output
 * @param {boolean} fast
 */
export function makeDeb(app, file, fast) {
  const root = `${file}.tree`;
  try {
    cpSync(app, join(root, "opt/quorum-lab"), { recursive: true, verbatimSymlinks: true });
    for (const [to, from] of Object.entries(SHARED)) cpSync(join(project, from), join(root, "usr/share", to));
    for (const directory of ["usr/bin", "DEBIAN"]) mkdirSync(join(root, directory));
    // not etcd's programs: in /usr/bin their names belong to Debian's own packages
    symlinkSync("/opt/quorum-lab/quorum-lab", join(root, "usr/bin/quorum-lab"));
    writeFileSync(join(root, "DEBIAN/control"), control(Number.parseInt(run("du", "-sk", root), 10)));
    run("chmod", "-R", "u=rwX,go=rX", root);
    // Chromium's setuid sandbox, for systems that restrict user namespaces, such as Ubuntu.
    chmodSync(join(root, "opt/quorum-lab/chrome-sandbox"), 0o4755);
    run("dpkg-deb", "--root-owner-group", fast ? "-Znone" : "-Zxz", "--build", root, file);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
