/** The recovery steps of each platform. */

// The procedures, and their steps.
export { proceduresFor } from "./catalog.ts";
export type { MemberFacts, Situation } from "./situation.ts";
export { evidenceStep, type Need, quorumStep, requestStep } from "./evidence.ts";
export { directoriesOf, replaceSteps, restoreSteps, salvageCommand, salvageSteps } from "./recovery.ts";
export { asFix, renewalFix } from "./as-finding.ts";
export { stepLines, TEXT_WIDTH, wrapped } from "./step-text.ts";

// Parts for writing other steps.
export { chain, continued, ETCD_GUIDE, onlyIf, sentences, step } from "./steps.ts";
export { compact, DEFRAGMENT, defragmentOffline, onLocalhost } from "./etcdctl.ts";
export { restoreCommand } from "./restore-command.ts";
export { TOOLS_FROM_RUNNING_ETCD, toolsFromImage } from "./tools-from-image.ts";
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
  killAll,
  MEMBER_CONTROLLER,
  PRODUCTS,
  type Program,
  restoreFlags,
  startServer,
  stopServer,
} from "./platforms/k3s.ts";

// OpenShift.
export {
  DATA_DIR as OPENSHIFT_DATA_DIR,
  DEFRAGMENT as OPENSHIFT_DEFRAGMENT,
  DEFRAGMENT_ORDER,
  DEFRAGMENTING,
  FIRST_WITH_SCRIPTS,
  inContainer,
  onLocalMember,
  recoveryPage,
  scriptPath,
} from "./platforms/openshift.ts";

// Talos.
export {
  bootstrapFrom,
  DATA_DIR as TALOS_DATA_DIR,
  PAGES as TALOS_PAGES,
  RAISE_QUOTA,
  talosctl,
  WIPE,
} from "./platforms/talos.ts";

// Platforms that have only links.
export { K0S, KOPS, RKE1 } from "./platforms/others.ts";
