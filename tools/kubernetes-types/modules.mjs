/** Downloads Go modules with the go command, which honors GOPROXY and verifies their checksums. */
import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import yauzl from "yauzl";

/** @param {string[]} args @returns {Record<string, string | undefined>} */
function go(...args) {
  const { stdout, stderr, error } = spawnSync("go", args, { cwd: tmpdir(), encoding: "utf8" });
  if (error !== undefined) throw new Error(`cannot run go: ${error.message}`);
  if (stdout === "") throw new Error(stderr.trim());
  return JSON.parse(stdout);
}

/** @param {string} module @returns {string | undefined} */
export function latestVersion(module) {
  return go("list", "-m", "-e", "-json", `${module}@latest`).Version;
}

/**
 * @param {string} module @param {string} version @param {RegExp} wanted
 * @returns {Promise<Map<string, string>>} the files whose paths within the module match
 */
export async function moduleFiles(module, version, wanted) {
  // Nothing is compiled, so the archive is enough even if the module needs a newer Go than the installed one.
  const { Zip: archive, Sum: verified, Error: problem } = go("mod", "download", "-json", `${module}@${version}`);
  if (archive === undefined || verified === undefined) throw new Error(problem);
  const zip = await promisify(yauzl.open)(archive, { autoClose: false });
  const entries = [];
  await new Promise((resolve, reject) => {
    zip.on("entry", (entry) => entries.push(entry));
    zip.on("end", resolve).on("error", reject);
  });
  const files = new Map();
  for (const entry of entries) {
    const path = entry.fileName.slice(`${module}@${version}/`.length);
    if (wanted.test(path)) files.set(path, await text(await promisify(zip.openReadStream.bind(zip))(entry)));
  }
  zip.close();
  return files;
}
