import type { Vendor } from "../../../contract/rehearsal.ts";
import type { ProcedureInput } from "../../procedure/step.ts";
import { k0s } from "./k0s.ts";
import { k3s } from "./k3s.ts";
import { kops } from "./kops.ts";
import { openshift } from "./openshift.ts";
import { rke1 } from "./rke1.ts";
import { talos } from "./talos.ts";
import type { VendorProcedures } from "./vendor.ts";

export const VENDOR_PROCEDURES: Readonly<Record<Vendor, (input: ProcedureInput) => VendorProcedures>> = {
  k3s: (input) => k3s("k3s", input),
  rke2: (input) => k3s("rke2", input),
  rke1,
  talos,
  openshift,
  k0s,
  kops,
};
