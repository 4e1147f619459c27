/** Default locations of labs and settings, and the locations of this program's own files. */
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { rootIn } from "../base/platform/confinement/server-process.ts";
import { UiSettingsFile } from "../lab/ui-server/ui-settings.ts";

/**
 * A job can run without HOME, as a user that /etc/passwd does not list. It gets "/", as in a container, so that only a
 * command that writes there fails.
 */
function home(): string {
  try {
    return homedir();
  } catch {
    return "/";
  }
}

/** The application directory of this user, by the convention of the operating system. */
export function userDataDirectory(): string {
  const { env, platform } = process;
  // A lab's host is always Linux, and the variables are those of the real computer.
  if (rootIn(env) !== undefined) return join(home(), ".local", "share", "quorum-lab");
  const base =
    platform === "darwin"
      ? join(home(), "Library", "Application Support")
      : platform === "win32"
        ? (env.LOCALAPPDATA ?? join(home(), "AppData", "Local"))
        : (env.XDG_DATA_HOME ?? join(home(), ".local", "share"));
  return join(base, "quorum-lab");
}

export function defaultLabDirectory(): string {
  return join(userDataDirectory(), "lab");
}

/** The library of labs. */
export function libraryDirectory(): string {
  return join(userDataDirectory(), "labs");
}

/** Which real etcd each lab runs. It is not in the library, which --labs may take from anywhere. */
export function realEtcdChoicesDirectory(): string {
  return join(userDataDirectory(), "real-etcd");
}

/** The default directory for saved labs, next to the library. */
export function savedLabsDirectory(library: string | undefined): string {
  return join(dirname(resolve(library ?? libraryDirectory())), "saved-labs");
}

/** The dist directory, found from the bundled program in dist/lib. */
export function distDirectory(): string {
  return dirname(dirname(fileURLToPath(import.meta.url)));
}

export function etcdProgram(): string {
  return join(distDirectory(), "bin", "etcd");
}

/** KUBE_APISERVER names a program that a lab's hosts run instead of our API server, such as the real one. */
export function otherApiserver(): { readonly kubeApiserverProgram?: string } {
  const program = process.env["KUBE_APISERVER"] ?? "";
  return program === "" ? {} : { kubeApiserverProgram: resolve(program) };
}

/** What `backup check` remembers about each directory of backups. */
export function rememberedBackupsDirectory(): string {
  return join(userDataDirectory(), "remembered-backups");
}

/** The settings and results of the Rehearse tab. */
export function rehearsalsDirectory(): string {
  return join(userDataDirectory(), "rehearsals");
}

/** The learner's progress file. */
export function progressFile(): string {
  return join(userDataDirectory(), "drills.json");
}

/** The classes that the user has added. */
export function classesDirectory(): string {
  return join(userDataDirectory(), "classes");
}

/** The user's UI preferences. */
export function windowSettings(): UiSettingsFile {
  const settings = new UiSettingsFile(join(userDataDirectory(), "window.json"));
  if (settings.refusal !== "")
    process.stderr.write(`quorum-lab: ${settings.refusal}. The UI opens with default settings.\n`);
  return settings;
}

export function uiDirectory(): string {
  return join(distDirectory(), "window");
}
