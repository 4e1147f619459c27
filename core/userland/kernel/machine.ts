/** The kernel release, architecture, disk and machine ID that lab hosts report. */
import { createHash } from "node:crypto";
import { arch } from "node:os";

export const RELEASE = "6.1.0-lab";
export const BUILD = "#1 SMP Quorum Lab";
export const MACHINE = { x64: "x86_64", arm64: "aarch64" }[arch() as string] ?? arch();

/** A host's only file system, which is a directory on the local computer. */
export const DISK = { name: "vda", source: "/dev/vda1", type: "ext4", target: "/", options: "rw,relatime" } as const;

/** 32 hexadecimal digits, derived deterministically from the arguments. */
export function idOf(...words: readonly (string | number)[]): string {
  return createHash("sha256").update(words.join(" ")).digest("hex").slice(0, 32);
}

export function asUuid(id: string): string {
  return id.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
