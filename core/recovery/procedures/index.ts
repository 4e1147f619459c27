/** The recovery steps of each platform. */

// The procedures, and their steps.
export { proceduresFor } from "./catalog.ts";
export type { MemberFacts, Situation } from "./situation.ts";
export { evidenceStep, quorumStep, requestStep } from "./evidence.ts";
export { directoriesOf, replaceSteps, restoreSteps, salvageCommand, salvageSteps } from "./recovery.ts";
export { examineStep } from "./examine.ts";
export { notRunOn } from "./not-run.ts";
export { asFix, renewalFix } from "./as-finding.ts";
export { stepLines, TEXT_WIDTH, wrapped } from "./step-text.ts";

// Parts for writing other steps.
export { chain, continued, ETCD_GUIDE, hostOf, onlyIf, sentences, step } from "./steps.ts";
export { COPY_BY_HAND, copyAll, copyOne, type Source } from "./copies.ts";
export { refuseUnless, restores } from "./guards.ts";
export { ROLES, type VendorStep, type VendorSteps } from "./vendor-step.ts";
export { compact, DEFRAGMENT, defragmentOffline, onLocalhost } from "./etcdctl.ts";
export { restoreCommand } from "./restore-command.ts";
export {
  ETCD_RELEASES_URL,
  imageLacksEtcdutl,
  INSTALL_FROM_IMAGE,
  TOOLS_FROM_RUNNING_ETCD,
  toolsFromImage,
} from "./tools-from-image.ts";
export { journalArguments, type Location, LOCATIONS, POD_LOGS } from "./locations.ts";

// kubeadm and systemd.
export { ETCD_CONTAINER_LOG, MANIFESTS, PKI, RENEW_ALL, STOPPED } from "./platforms/kubeadm.ts";
export { journalOf } from "./platforms/systemd.ts";

// K3s and RKE2.
export {
  clusterReset,
  configFile,
  dbDirectory,
  defaultDataDir,
  hostEtcdctl,
  k3sSteps,
  killAll,
  PRODUCTS,
  type Program,
  restoreFlags,
  SERVER_OPTION,
  startServer,
} from "./platforms/k3s.ts";

// OpenShift.
export {
  DATA_DIR as OPENSHIFT_DATA_DIR,
  DEFRAGMENTING,
  FIRST_WITH_SCRIPTS,
  FREE_SPACE as OPENSHIFT_FREE_SPACE,
  inContainer,
  onLocalMember,
  recoveryPage,
  scriptPath,
  SOURCE as OPENSHIFT_SOURCE,
} from "./platforms/openshift.ts";

// Talos.
export { bootstrapFrom, PAGES as TALOS_PAGES, TALOS_STEPS, talosctl, type TalosNodes } from "./platforms/talos.ts";

// Platforms that have only links.
export { K0S, KOPS, RKE1 } from "./platforms/others.ts";
