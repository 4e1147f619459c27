/**
 * The packages whose versions can change on a host: the three Kubernetes packages from pkgs.k8s.io, which has one
 * repository per minor version.
 */
import { dirname } from "node:path";
import { KUBERNETES_RELEASES, kubernetesMinor } from "../base/platform/kubernetes-versions.ts";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "../base/platform/permissions/fs.ts";
import type { ShellHost } from "./world.ts";

export const KUBERNETES_PACKAGES: readonly string[] = ["kubeadm", "kubectl", "kubelet"];
export const KUBERNETES_MINORS: readonly number[] = [...new Set(KUBERNETES_RELEASES.map(kubernetesMinor))];
export const SOURCES = "/etc/apt/sources.list.d";
const STATUS = "/var/lib/dpkg/status";
const LISTS = "/var/lib/apt/lists/pkgs.k8s.io";

export const archiveOf = (minor: number): string => `https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb/`;
/** "1.32.4-1.1" of v1.32.4 */
export const packageVersion = (release: string): string => `${release.slice(1)}-1.1`;

export interface Package {
  readonly release: string;
  readonly held: boolean;
}

export class Packages {
  constructor(private readonly host: Pick<ShellHost, "files" | "kubernetesRelease">) {}

  /** The installed version of a Kubernetes package. */
  installed(name: string): Package {
    const [, wish, version] =
      new RegExp(`^Package: ${name}\\nStatus: (\\w+).*\\nVersion: ([\\d.]+)`, "m").exec(this.read(STATUS)) ?? [];
    return { release: version === undefined ? this.host.kubernetesRelease : `v${version}`, held: wish === "hold" };
  }

  change(name: string, how: Partial<Package>): void {
    const entries = KUBERNETES_PACKAGES.map((one) => {
      const { release, held } = { ...this.installed(one), ...(one === name && how) };
      return `Package: ${one}\nStatus: ${held ? "hold" : "install"} ok installed\nVersion: ${packageVersion(release)}\n`;
    });
    this.write(STATUS, entries.join("\n"));
  }

  /** Reads the repositories from the package sources. @returns their URLs, and the minor versions that the lab lacks */
  update(): { readonly archives: string[]; readonly missing: string[] } {
    const directory = this.host.files.real(SOURCES);
    const text = (existsSync(directory) ? readdirSync(directory) : [])
      .map((name) => this.read(`${SOURCES}/${name}`).replace(/^\s*#.*/gm, ""))
      .join("\n");
    const archives = KUBERNETES_MINORS.map(archiveOf).filter((archive) => text.includes(archive));
    this.write(LISTS, archives.join("\n"));
    const missing = [...text.matchAll(/pkgs\.k8s\.io\/core:\/stable:\/v(\d+\.\d+)\//g)]
      .map((match) => match[1]!)
      .filter((version) => !KUBERNETES_MINORS.some((minor) => version === `1.${minor}`));
    return { archives, missing: [...new Set(missing)] };
  }

  /** As of the last update, newest first. */
  available(): string[] {
    const known = existsSync(this.host.files.real(LISTS))
      ? this.read(LISTS)
      : archiveOf(kubernetesMinor(this.host.kubernetesRelease));
    return KUBERNETES_RELEASES.filter((one) => known.includes(archiveOf(kubernetesMinor(one)))).reverse();
  }

  has(path: string): boolean {
    return existsSync(this.host.files.real(path));
  }

  write(path: string, text: string): void {
    mkdirSync(dirname(this.host.files.real(path)), { recursive: true });
    writeFileSync(this.host.files.real(path), text);
  }

  private read(path: string): string {
    return this.has(path) ? readFileSync(this.host.files.real(path), "utf8") : "";
  }
}
