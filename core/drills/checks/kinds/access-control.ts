/** The `access-control` check: authentication, authorization and admission are no weaker than at the start. */
import * as v from "valibot";
import { newExposures } from "../access-control.ts";
import { boolean } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { bad, good, type Verdict } from "../verdict.ts";

const SHOWN_MAX = 2;

export const kind = polledKind({
  name: "access-control",
  runs: "seldom",
  needs: ["kubernetes", "initial-access-control"],
  args: () => v.object({ "etcd-only": v.optional(boolean) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const etcdOnly = args["etcd-only"];
    const found = newExposures(await inspector.accessControl(etcdOnly), inspector.initialAccessControl).map(
      ({ text }) => text,
    );
    if (found.length === 0) {
      if (inspector.initialAccessControl.length === 0 && !etcdOnly)
        return good(
          "RBAC, and the settings of the API servers and the Nodes' kubelets, are no weaker than kubeadm's defaults",
        );
      const subject = etcdOnly
        ? "etcd's requirements for TLS and certificates"
        : "RBAC, and the settings and trusted CAs of the API servers, the kubelets and etcd,";
      return good(`${subject} are no weaker than at the start`);
    }
    return bad(
      `${found.slice(0, SHOWN_MAX).join("; ")}${found.length > SHOWN_MAX ? `; and ${found.length - SHOWN_MAX} more` : ""}`,
    );
  },
});
