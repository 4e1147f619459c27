/** An etcd whose platform is not known. The operator stops, configures and starts it. */
import { localClient } from "../etcdctl.ts";
import { selfManaged } from "../self-managed/index.ts";
import { ETCD_GUIDE, latencyFromCheck, step } from "../steps.ts";

export const UNKNOWN = selfManaged({
  page: `${ETCD_GUIDE}/recovery/`,
  client: localClient,
  hasTools: true,
  dataDirectory: ({ dataDirectory }) => dataDirectory,
  diskLatency: () => latencyFromCheck("CLIENT_URL"),
  stop: (who) =>
    step(
      `Keep ${who} from running. If it is a static pod, move its manifest out of /etc/kubernetes/manifests. If a distribution, chart or operator manages it, use --platform or that tool's procedure.`,
    ),
  configure: (text) => step(text),
  start: (text) => step(text),
  retry: step("Start etcd, and check it."),
});
