/** Pastes the blocks for lost hosts into real bash, in a temporary directory that stands for the host. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { KubeadmFacts } from "../../../core/contract/rehearsal/state.ts";
import { printedSteps } from "./markdown-steps.ts";

export const KUBEADM: KubeadmFacts = {
  version: "v1.36.8",
  endpoint: "api.example.com:6443",
  certificatesDir: "/etc/kubernetes/pki",
  hasExternalCa: false,
};
export const WORK = "etcd-recovery/lost-hosts";
export const HOST = `var/backups/${WORK}`;

const homes: string[] = [];

export function removeHomes(): void {
  for (const home of homes.splice(0)) rmSync(home, { recursive: true, force: true });
}

export function homeWith(files: Record<string, string>): string {
  const home = mkdtempSync(join(tmpdir(), "lost-hosts-"));
  homes.push(home);
  for (const [path, text] of Object.entries({ "snapshot.db": "data", ...files })) {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), text);
  }
  return home;
}

export const blockOf = (runbook: string, title: string): string =>
  printedSteps(runbook, "Lost hosts").find((step) => step.title.startsWith(title))!.actions[0]!.commands;

/** The host's directories are moved into `home`, and no block reaches a network. */
export function paste(home: string, before: string, block: string): string {
  const moved = block.replace(/\/(?=etc\/kubernetes|var\/(?:backups|lib))/g, `${home}/`);
  const script = `ssh() { false; }; scp() { false; }; curl() { return 7; }\n${before}\n${moved}`;
  const env = { PATH: process.env["PATH"], HOME: home };
  const { stdout, stderr } = spawnSync("bash", ["-c", script], { cwd: home, env, encoding: "utf8" });
  return stdout + stderr;
}
