/** The programs between which the picture of the control plane draws lines. */
import * as v from "valibot";
import type { Infer } from "../../base/schema/validate.ts";
import { COMPONENT_NAMES } from "./components.ts";

/** A program on a host. "client" is any other client of the API, such as kubectl; its host is "" outside the lab. */
export const endpoint = v.object({
  host: v.string(),
  name: v.picklist([...COMPONENT_NAMES, "etcd", "client"]),
});
export type Endpoint = Infer<typeof endpoint>;
