/** `kubectl certificate`: approves or denies certificate signing requests. */
import type { KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { KubectlError } from "../failures.ts";
import { mapAt, mapsAt } from "../objects/json.ts";

const decision = (name: string, type: "Approved" | "Denied", reason: string): KubectlCommand => ({
  name,
  use: "NAME...",
  short: `Mark a certificate signing request as ${type.toLowerCase()}`,
  run: async (session) => {
    if (session.args.length === 0)
      throw new KubectlError("one or more CSRs must be specified as <name> or -f <filename>");
    const mapping = await session.discovery.resolve("certificatesigningrequests");
    for (const request of session.args.map((word) => word.split("/").at(-1)!)) {
      const found = await session.client.get(pathOf(mapping, "", request));
      const conditions = mapsAt(found, "status.conditions");
      const other = conditions.find((one) => one["type"] === (type === "Approved" ? "Denied" : "Approved"));
      if (other !== undefined)
        throw new KubectlError(`certificate signing request "${request}" is already ${String(other["type"])}`);
      const condition = {
        type,
        status: "True",
        reason,
        message: `This CSR was ${type.toLowerCase()} by kubectl certificate ${name}.`,
      };
      if (!conditions.some((one) => one["type"] === type))
        await session.client.send("PUT", pathOf(mapping, "", request, "approval"), {
          body: { ...found, status: { ...mapAt(found, "status"), conditions: [...conditions, condition] } },
        });
      session.print(`certificatesigningrequest.certificates.k8s.io/${request} ${type.toLowerCase()}\n`);
    }
    return undefined;
  },
});

export const certificate: KubectlCommand = {
  name: "certificate",
  short: "Approve or deny certificate signing requests",
  commands: [decision("approve", "Approved", "KubectlApprove"), decision("deny", "Denied", "KubectlDeny")],
};
