/** Chooses the files of `shell/` that a cluster needs. They are printed as they are. */
import type { ClusterProfile } from "../../../../contract/rehearsal/state.ts";
import cluster from "./shell/cluster.sh?raw";
import compareMembers from "./shell/compare-members.sh?raw";
import compareService from "./shell/compare-service.sh?raw";
import compareTools from "./shell/compare-tools.sh?raw";
import controlPlane from "./shell/control-plane.sh?raw";
import controlPlanePods from "./shell/control-plane-pods.sh?raw";
import controlPlaneUnits from "./shell/control-plane-units.sh?raw";
import databases from "./shell/databases.sh?raw";
import editEnvironment from "./shell/edit-environment.sh?raw";
import editFlags from "./shell/edit-flags.sh?raw";
import editManifest from "./shell/edit-manifest.sh?raw";
import editSettings from "./shell/edit-settings.sh?raw";
import editYaml from "./shell/edit-yaml.sh?raw";
import etcdPod from "./shell/etcd-pod.sh?raw";
import etcdUnit from "./shell/etcd-unit.sh?raw";
import findMember from "./shell/find-member.sh?raw";
import guards from "./shell/guards.sh?raw";
import memberData from "./shell/member-data.sh?raw";
import membership from "./shell/membership.sh?raw";
import parseSettings from "./shell/parse-settings.sh?raw";
import preflight from "./shell/preflight.sh?raw";
import processes from "./shell/processes.sh?raw";
import readSettings from "./shell/read-settings.sh?raw";
import report from "./shell/report.sh?raw";
import staticPods from "./shell/static-pods.sh?raw";
import waiting from "./shell/waiting.sh?raw";

const EDITORS = { manifest: editManifest, flags: editFlags, environment: editEnvironment, yaml: editYaml };
const CONTROL_PLANES = { "static-pods": controlPlanePods, units: controlPlaneUnits };

export function shellFunctions(profile: ClusterProfile): string {
  const { form } = profile.service;
  const controlPlaneForm = profile.controlPlane?.form;
  const files = [
    guards,
    waiting,
    processes,
    ...(form === "manifest" || controlPlaneForm === "static-pods" ? [staticPods] : []),
    form === "manifest" ? etcdPod : etcdUnit,
    ...(controlPlaneForm === undefined ? [] : [CONTROL_PLANES[controlPlaneForm], controlPlane]),
    memberData,
    databases,
    cluster,
    ...(profile.members.length + profile.learners.length > 1 ? [membership] : []),
    editSettings,
    EDITORS[form],
    readSettings,
    parseSettings,
    report,
    findMember,
    compareService,
    compareTools,
    compareMembers,
    preflight,
  ];
  // An editor on Windows may have saved a file with CRLF, which bash does not accept.
  return files.join("\n").replaceAll("\r\n", "\n").trimEnd();
}
