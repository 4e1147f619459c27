/** Replaces a member's certificates with identical ones that expired yesterday. */
import { readFileSync } from "node:fs";
import { expiredCopy } from "../../../base/tls/expired-copy.ts";
import { CommandError } from "../../../contract/backend.ts";
import { type DamagePlanner, existing } from "./damage.ts";

export const damage: DamagePlanner = (host, now) => {
  const files = host.member.certificates;
  if (typeof files === "string") throw new CommandError("failed", files);
  const [authority, key] = [files.authority, files.authorityKey].map((path) => readFileSync(existing(host, path)));
  return {
    text: `the certificates of ${host.name} expired yesterday: ${files.certificates.join(", ")}`,
    changes: files.certificates.map((path) => {
      const real = existing(host, path);
      return { how: "moved", real, instead: expiredCopy(readFileSync(real), authority!, key!, new Date(now)) };
    }),
  };
};
