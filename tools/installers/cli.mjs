/** Builds the command-line archive for Linux: the files of the npm package, with the Node.js that runs this script. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { dist, manifest, project } from "../freshness.mjs";
import { ARCHITECTURES, copyNode, Refusal } from "./node-runtime.mjs";
import { makeTar } from "./tar.mjs";

const NAME = `${manifest.name}-cli`;

/** The lab's own etcd and etcdctl stay in dist/bin, which nobody puts on PATH. Code caches fit only the original Node.js. */
const FROM_DIST = /^(bin|drills|lessons|licences|window)(\/|$)|^lib($|\/.*\.(js|mjs|wasm)$)|^package\.json$|^$/;

const launcher = (loader, needs) => `#!/bin/sh
if [ ! -e ${loader} ]; then
  echo "quorum-lab: this archive needs ${needs}. This host has no ${loader}." >&2
  exit 126
fi
self=$(command -p readlink -f -- "$0") || exit 126
root=\${self%/bin/*}

# Elsewhere, quorum-lab alone starts a lab. Nobody expects that on a production host.
[ $# -gt 0 ] || set -- --help

# Leave no cache in the home directory.
export QUORUM_LAB_CODE_CACHE="\${QUORUM_LAB_CODE_CACHE:-off}"
# OpenSSL's default can be a path of the computer that built this archive. Node.js exits if it may not read that path.
export OPENSSL_CONF="\${OPENSSL_CONF:-/dev/null}"

exec "$root/node/bin/node" "$root/dist/bin/quorum-lab" "$@"
`;

const readme = (version, needs) => `${version}
with Node.js ${process.versions.node}

It needs ${needs}.
There is nothing to install. Run bin/quorum-lab, or a symbolic link to it:

    bin/quorum-lab diagnose
    bin/quorum-lab backup check SNAPSHOT
    bin/quorum-lab --help

The directory examples has a systemd timer, a CronJob and alerts for a nightly check of backups.
To remove it, delete this directory.
The licenses are in LICENSE, NOTICE, node/LICENSE and dist/licences.
`;

/**
 * @param {string} output a directory
 * @param {boolean} fast
 * @returns {string} the archive's path
 */
export function makeCliArchive(output, fast) {
  const architecture = ARCHITECTURES[process.arch];
  if (architecture === undefined) throw new Refusal(`The archive is built on amd64 and arm64, not on ${process.arch}.`);
  mkdirSync(output, { recursive: true });
  const root = realpathSync(mkdtempSync(join(output, ".cli-")));
  try {
    const libraries = copyNode(process.execPath, join(root, "node"));
    const needs = `Linux on ${architecture.name} with ${libraries}`;
    cpSync(dist, join(root, "dist"), { recursive: true, filter: (path) => FROM_DIST.test(relative(dist, path)) });
    for (const name of ["LICENSE", "NOTICE", "examples"])
      cpSync(join(project, name), join(root, name), { recursive: true });
    const command = join(root, "bin/quorum-lab");
    mkdirSync(join(root, "bin"));
    writeFileSync(command, launcher(architecture.loader, needs), { mode: 0o755 });
    const version = execFileSync(command, ["--version"], { encoding: "utf8", env: {} }).trim();
    writeFileSync(join(root, "README"), readme(version, needs));

    const file = join(output, `${NAME}-${manifest.version}-linux-${architecture.name}.tar.gz`);
    makeTar(root, NAME, file, fast);
    console.log(`The command-line archive has Node.js ${process.versions.node}, and needs ${needs}.`);
    return file;
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
