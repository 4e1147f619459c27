/** update-ca-certificates: collects the CAs that a host trusts into the bundle that its programs read. */
import { basename } from "node:path";
import { SYSTEM_CA_BUNDLE } from "../../../programs/system-ca-bundle.ts";
import type { Commands, ShellCommand } from "../command.ts";
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "../../../base/platform/permissions/fs.ts";

const SOURCE = "/usr/local/share/ca-certificates";
const TARGET = "/etc/ssl/certs";

const updateCaCertificates: ShellCommand = (io) => {
  const target = io.path(TARGET);
  mkdirSync(target, { recursive: true });
  const source = io.path(SOURCE);
  const wanted = existsSync(source) ? readdirSync(source).filter((name) => name.endsWith(".crt")) : [];
  const names = wanted.map((name) => `${basename(name, ".crt")}.pem`);
  const before = readdirSync(target).filter((name) => name.endsWith(".pem"));
  const gone = before.filter((name) => !names.includes(name));
  io.stdout.write(`Updating certificates in ${TARGET}...\n`);
  const texts = wanted.map((name) => readFileSync(io.path(`${SOURCE}/${name}`), "latin1"));
  for (const [at, name] of names.entries()) writeFileSync(io.path(`${TARGET}/${name}`), texts[at]!);
  for (const name of gone) rmSync(io.path(`${TARGET}/${name}`));
  writeFileSync(io.path(SYSTEM_CA_BUNDLE), texts.join(""));
  const added = names.filter((name) => !before.includes(name)).length;
  io.stdout.write(
    `${added} added, ${gone.length} removed; done.\nRunning hooks in /etc/ca-certificates/update.d...\ndone.\n`,
  );
  return Promise.resolve(0);
};

export const commands: Commands = { "update-ca-certificates": updateCaCertificates };
