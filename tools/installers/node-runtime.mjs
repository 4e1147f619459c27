/**
 * Copies a Linux build of Node.js so that it runs on other computers, and reads from its binaries what those must have.
 * conda-forge's builds load libraries from the directory beside the program, and these are copied too. A Node.js that
 * depends on further packages of a distribution is refused. That includes the builds of nodejs.org, which need libatomic.
 */
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";

/** An expected failure, whose message is all that the user needs. */
export class Refusal extends Error {}

/** glibc's dynamic loader has the same path in every distribution. */
export const ARCHITECTURES = {
  x64: { name: "amd64", loader: "/lib64/ld-linux-x86-64.so.2" },
  arm64: { name: "arm64", loader: "/lib/ld-linux-aarch64.so.1" },
};

/** The parts of glibc and of GCC's runtime. The builder's copies would need the builder's release of glibc. */
const ON_EVERY_HOST = /^(ld-linux-[\w-]+|lib(c|m|dl|rt|pthread|gcc_s|stdc\+\+))\.so\.\d+$/;
const ADVICE = "Build the archive with Node.js 26 from conda-forge.";

function run(program, ...args) {
  try {
    // Without the builder's LD_LIBRARY_PATH, which a host does not have.
    return execFileSync(program, args, { encoding: "utf8", env: { PATH: process.env.PATH }, maxBuffer: 2 ** 26 });
  } catch (error) {
    if (error.code !== "ENOENT") throw error;
    throw new Refusal(
      `${program} was not found. The archive is built with ldd, and with readelf and strip of binutils.`,
    );
  }
}

/** @returns {{ name: string, path: string }[]} with $ORIGIN expanded, but not normalized */
const librariesOf = (program) =>
  [...run("ldd", program).matchAll(/^\t(\S+) => (.+?)(?: \(0x\w+\))?$/gm)].map(([, name, path]) => ({ name, path }));

function copyBinary(from, to) {
  mkdirSync(dirname(to), { recursive: true });
  // Debug information is nine tenths of conda-forge's libstdc++.
  if (run("readelf", "--wide", "--sections", from).includes(" .debug_info ")) run("strip", "-o", to, from);
  else copyFileSync(from, to);
}

/** @returns {string | undefined} the newest version of an interface, such as GLIBC, that the binaries ask a library for */
function newestNeeded(binaries, prefix) {
  const needs = binaries.map((path) => run("readelf", "--wide", "--version-info", path)).join("");
  return [...needs.matchAll(new RegExp(String.raw`Name: ${prefix}_([\d.]+) +Flags`, "g"))]
    .map(([, version]) => version)
    .sort(new Intl.Collator("en", { numeric: true }).compare)
    .at(-1);
}

/** conda leaves most license files in its package cache. */
function condaLicenses(prefix, files) {
  const records = join(prefix, "conda-meta");
  return readdirSync(records)
    .filter((name) => name.endsWith(".json"))
    .map((name) => JSON.parse(readFileSync(join(records, name), "utf8")))
    .filter((record) => record.files.some((file) => files.includes(file)))
    .map(({ name, version, license, files: installed, extracted_package_dir: cached }) => {
      if (!existsSync(cached))
        throw new Refusal(`The license of ${name} is in ${cached}, which was deleted. Create ${prefix} again.`);
      const directory = join(cached, "info/licenses");
      const texts = [
        ...(existsSync(directory) ? readdirSync(directory, { recursive: true, withFileTypes: true }) : [])
          .filter((entry) => entry.isFile())
          .map((entry) => join(entry.parentPath, entry.name)),
        ...installed.filter((file) => file.startsWith("share/licenses/")).map((file) => join(prefix, file)),
      ].map((path) => readFileSync(path, "utf8"));
      return [`${name} ${version} (conda package): ${license}\n`, ...texts].join("\n");
    })
    .join(`\n${"-".repeat(80)}\n\n`);
}

/** @param {readonly string[]} files relative to the prefix */
function licensesOf(prefix, files) {
  if (existsSync(join(prefix, "conda-meta"))) return condaLicenses(prefix, files);
  // The second is where NodeSource's packages put it.
  const places = ["LICENSE", "share/doc/nodejs/LICENSE"].map((path) => join(prefix, path));
  const found = places.find((path) => existsSync(path));
  if (found === undefined) throw new Refusal(`The license of Node.js is not in ${places.join(" or ")}. ${ADVICE}`);
  return readFileSync(found, "utf8");
}

/**
 * Writes DIRECTORY/bin/node, its libraries and DIRECTORY/LICENSE.
 * @param {string} node the real path of the program
 * @param {string} directory
 * @returns {string} what a host needs, such as "glibc 2.28 or later"
 */
export function copyNode(node, directory) {
  const loader = /program interpreter: (.*)\]/.exec(run("readelf", "--wide", "--program-headers", node))?.[1];
  if (loader !== ARCHITECTURES[process.arch].loader)
    throw new Refusal(`${node} is not started by glibc's standard loader, but by ${loader ?? "none"}. ${ADVICE}`);

  const prefix = dirname(dirname(node));
  const own = librariesOf(node).filter(({ path }) => path.startsWith(`${dirname(node)}/../lib/`));
  const originals = [node, ...own.map(({ path }) => path)];
  const copies = [join(directory, "bin/node"), ...own.map(({ name }) => join(directory, "lib", name))];
  originals.forEach((path, at) => copyBinary(path, copies[at]));

  // The copy is checked, because a library may find another by an absolute path.
  const outside = librariesOf(copies[0])
    .filter(({ path }) => !path.startsWith(`${directory}/`))
    .map(({ name }) => name);
  const missing = outside.filter((name) => !ON_EVERY_HOST.test(name));
  if (missing.length > 0)
    throw new Refusal(`${node} needs libraries that other hosts may lack: ${missing.join(", ")}. ${ADVICE}`);

  const files = originals.map((path) => relative(prefix, path));
  writeFileSync(join(directory, "LICENSE"), licensesOf(prefix, files));
  const glibc = `glibc ${newestNeeded(copies, "GLIBC")} or later`;
  return outside.includes("libstdc++.so.6")
    ? `${glibc}, and libstdc++ with GLIBCXX_${newestNeeded(copies, "GLIBCXX")}`
    : glibc;
}

/** Node.js for Windows is one file. Writes DIRECTORY/node.exe and DIRECTORY/LICENSE. */
export function copyWindowsNode(node, directory) {
  const license = join(dirname(node), "LICENSE");
  if (!existsSync(license))
    throw new Refusal(
      `The license of Node.js is not in ${license}. Build with Node.js from the zip file of nodejs.org.`,
    );
  mkdirSync(directory, { recursive: true });
  copyFileSync(node, join(directory, "node.exe"));
  copyFileSync(license, join(directory, "LICENSE"));
}
