/**
 * Which tests under `test` belong to a source directory. The import graph cannot tell, because these tests start built
 * programs. A test is named by the start of its path, so a new file in a listed directory needs no entry.
 */

const MEMBER = ["member/", "peers/", "crash/", "hostile/", "simulation/", "fuzz/", "raft/"];
const RECOVERY = ["backup/", "diagnosis/", "salvage/", "rehearsal/", "guides/", "guards/input-files"];
const REHEARSAL = ["rehearsal/", "guides/rehearse-a-total-loss", "window/rehearsal", "real-hosts/"];
const HISTORY = ["backup/history", "backup/recovery", "backup/undo/", "guides/undo-a-bad-change"];

/** @type {Readonly<Record<string, readonly string[]>>} */
const SYSTEM_TESTS = {
  "core/api": ["packages/api"],
  "core/base": [...MEMBER, "platforms/", "guards/", "shell/"],
  "core/classroom": ["drills/class-commands", "drills/authoring", "guides/teach-a-class", "window/class", "released/"],
  "core/cli": [
    "backup/",
    "drills/",
    "guides/",
    "guards/input-files",
    "guards/output-files",
    "guards/quorum-lab-on-hosts",
    "released/",
    "window/replay",
  ],
  "core/contract": ["window/", "released/", "random-user/"],
  "core/drills": ["drills/", "incidents/", "window/drill", "platforms/drills", "rehearsal/scoring", "released/"],
  "core/etcd": MEMBER,
  "core/hosts": ["shell/", "kube/", "keepalived/", "guards/", "member/listening", "peers/real-etcd/lab", "platforms/"],
  "core/kubernetes": ["kube/", "lessons/real-cluster"],
  "core/kubernetes/upstream": ["backup/"],
  "core/lab": ["guards/full-disk", "shell/", "member/", "window/", "peers/real-etcd/lab", "platforms/", "released/"],
  "core/lab/backups": ["backup/open", "rehearsal/lab"],
  "core/lab/export": ["peers/export/"],
  "core/lab/history": ["kube/reopened-lab", "random-user/"],
  "core/lab/observation/control-plane": ["kube/picture-truth", "kube/headline-truth", "window/picture", "released/"],
  "core/lab/library": ["random-user/"],
  "core/lab/survival": ["kube/survival", "kube/zones"],
  "core/lessons": ["lessons/", "window/lesson", "window/learn", "released/"],
  "core/programs": ["member/", "peers/", "kube/", "guards/", "fuzz/"],
  "core/recovery/backup": ["backup/", "guides/", "window/backups", "guards/input-files", "released/"],
  "core/recovery/cluster-profile": ["rehearsal/"],
  "core/recovery/configuration": RECOVERY,
  "core/recovery/data-directory": RECOVERY,
  "core/recovery/diagnosis": [
    "diagnosis/",
    "incidents/diagnose",
    "salvage/",
    "drills/printed-fixes",
    "guides/",
    "window/diagnosis",
  ],
  "core/recovery/etcd-files": RECOVERY,
  "core/recovery/findings": [...RECOVERY, "live/"],
  "core/recovery/history": [...HISTORY, "salvage/rollback", "window/backups"],
  "core/recovery/live": ["live/"],
  "core/recovery/procedures": [...RECOVERY, "live/", "drills/printed-fixes", "real-hosts/"],
  "core/recovery/runbook": REHEARSAL,
  "core/recovery/salvage": ["salvage/", "diagnosis/", "peers/export/", ...HISTORY],
  "core/rehearsal": REHEARSAL,
  "core/self-test": ["self-test/", "platforms/self-test", "window/self-test"],
  "core/userland": ["shell/", "fuzz/", "guards/", "drills/terminal"],
  docs: ["guides/", "repository/", "platforms/tour", "packages/api", "simulation/documentation"],
  electron: ["window/desktop", "window/electron"],
  examples: ["backup/monitoring"],
  renderer: ["window/", "random-user/"],
  "resources/drills": ["drills/", "window/drill"],
  "resources/incidents": ["incidents/"],
  "resources/lessons": ["lessons/", "window/lesson"],
  tools: ["packages/", "repository/", "runner/", "window/desktop"],
};

/** @param {string} inner @param {string} outer @returns {boolean} */
const isWithin = (inner, outer) => `${inner}/`.startsWith(`${outer}/`);

/** @param {string} path a file or directory, relative to the project @returns {string[]} filters for Vitest */
export function systemTestsOf(path) {
  return Object.entries(SYSTEM_TESTS)
    .filter(([directory]) => isWithin(path, directory) || isWithin(directory, path))
    .flatMap(([, tests]) => tests.map((test) => `test/${test}`));
}

/** The unit tests of a whole module can cover any of its files. @param {string} path @returns {string[]} filters */
export function modulesOf(path) {
  return Object.keys(SYSTEM_TESTS)
    .filter((directory) => isWithin(path, directory))
    .map((directory) => `${directory}/`);
}
