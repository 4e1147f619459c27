/**
 * Moves a member's data aside and back. The data directory itself stays, because it may be a mount point, and so that no
 * configuration has to change. etcd replaces its WAL directory when it creates one, so that cannot be a mount point.
 */
import { posix } from "node:path";
import type { MemberProfile } from "../../contract/rehearsal.ts";
import { chain, moveAside, quote } from "./shell.ts";

export const BEFORE = ".before-recovery";
export const ABANDONED = ".abandoned";

export const memberDirectory = ({ dataDir }: MemberProfile): string => posix.join(dataDir, "member");

export function hasSeparateWal(member: MemberProfile): boolean {
  return member.walDir !== "" && !member.walDir.startsWith(`${memberDirectory(member)}/`);
}

export function dataPaths(member: MemberProfile): string[] {
  return [memberDirectory(member), ...(hasSeparateWal(member) ? [member.walDir] : [])];
}

export function moveDataAside(member: MemberProfile, suffix: string): string {
  return chain(...dataPaths(member).map((path) => moveAside(path, path + suffix)));
}

export function hasNoData(member: MemberProfile): string {
  return chain(...dataPaths(member).map((path) => `[ ! -e ${quote(path)} ]`));
}

/** Moves what is there now aside. Does nothing if there is no old data, so it can be repeated. */
export function moveDataBack(member: MemberProfile): string {
  const commands = chain(
    moveDataAside(member, ABANDONED),
    ...dataPaths(member).map((path) => `mv -T ${quote(path + BEFORE)} ${quote(path)}`),
  );
  return `if [ -e ${quote(memberDirectory(member) + BEFORE)} ]; then\n${commands.replace(/^/gm, "  ")}\nfi`;
}

export function copyData(member: MemberProfile): string {
  return chain(
    ...dataPaths(member).flatMap((path) => [
      moveAside(path + BEFORE, `${path}${BEFORE}.older`),
      `cp -a ${quote(path)} ${quote(path + BEFORE)}`,
    ]),
  );
}
