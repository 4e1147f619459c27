/** All commands of our kubectl. */
import type { KubectlCommand } from "./command.ts";
import { aboutCommands } from "./verbs/about.ts";
import { absentCommands, kuberc } from "./verbs/absent.ts";
import { apply } from "./verbs/apply.ts";
import { autoscale } from "./verbs/autoscale.ts";
import { changeCommands } from "./verbs/change.ts";
import { auth } from "./verbs/auth.ts";
import { config } from "./verbs/config/index.ts";
import { create } from "./verbs/create/index.ts";
import { drain } from "./verbs/drain.ts";
import { edit } from "./verbs/edit.ts";
import { nodeCommands } from "./verbs/nodes.ts";
import { set } from "./verbs/set.ts";
import { remove } from "./verbs/delete.ts";
import { describe } from "./verbs/describe.ts";
import { explain } from "./verbs/explain.ts";
import { get } from "./verbs/get.ts";
import { metadataCommands } from "./verbs/metadata.ts";
import { podCommands } from "./verbs/pods.ts";
import { rollout } from "./verbs/rollout.ts";
import { wait } from "./verbs/wait.ts";
import { containerCommands } from "./verbs/containers.ts";
import { certificate } from "./verbs/certificate.ts";
import { completion } from "./verbs/completion.ts";
import { diff } from "./verbs/diff.ts";
import { events } from "./verbs/events.ts";

export const root: KubectlCommand = {
  name: "kubectl",
  short: "kubectl controls a Kubernetes cluster through its API server",
  commands: [
    create,
    get,
    describe,
    explain,
    ...podCommands,
    ...changeCommands,
    autoscale,
    edit,
    set,
    ...nodeCommands,
    drain,
    remove,
    rollout,
    apply,
    diff,
    events,
    wait,
    certificate,
    ...metadataCommands,
    ...aboutCommands,
    config,
    auth,
    completion(() => root),
    ...containerCommands,
    ...absentCommands,
    kuberc,
  ],
};
