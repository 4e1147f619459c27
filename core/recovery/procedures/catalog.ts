/** The procedures of each platform. */
import type { Platform } from "../../contract/diagnosis/platforms.ts";
import { markNotRun } from "./not-run.ts";
import { BITNAMI } from "./platforms/bitnami.ts";
import { COMPOSE } from "./platforms/compose.ts";
import { K3S, RKE2 } from "./platforms/k3s.ts";
import { KUBEADM } from "./platforms/kubeadm.ts";
import { OPENSHIFT } from "./platforms/openshift.ts";
import { OTHERS } from "./platforms/others.ts";
import { SYSTEMD } from "./platforms/systemd.ts";
import { TALOS } from "./platforms/talos.ts";
import { UNKNOWN } from "./platforms/unknown.ts";
import type { Procedures } from "./procedures.ts";

const CATALOG: Readonly<Record<Platform, Procedures>> = {
  kubeadm: KUBEADM,
  systemd: SYSTEMD,
  k3s: K3S,
  rke2: RKE2,
  talos: TALOS,
  openshift: OPENSHIFT,
  bitnami: BITNAMI,
  compose: COMPOSE,
  ...OTHERS,
};

export function proceduresFor({ platform }: { readonly platform?: Platform | undefined }): Procedures {
  return platform === undefined ? UNKNOWN : markNotRun(platform, CATALOG[platform]);
}
