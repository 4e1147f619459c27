/** The files of a cluster that the user gives the check in the UI. They include private keys, so they stay in memory. */
import * as v from "valibot";
import { listUpTo, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { base64UpTo } from "../fields.ts";

/** pki: a copy of kubeadm's /etc/kubernetes. config: manifests, units and certificates. */
export const FILE_PURPOSES = ["pki", "config"] as const;
export type FilePurpose = (typeof FILE_PURPOSES)[number];

/** All files are sent in one frame. A copy of /etc/kubernetes has about 50 files and 100 kB. */
export const GIVEN_FILES_MAX = 1000;
export const GIVEN_BYTES_MAX = 2_400_000;
/** No check reads a larger file of a directory. */
export const GIVEN_FILE_BYTES_MAX = 1024 * 1024;

export const givenFiles = v.object({
  /** the name of the chosen directory; "" if the files themselves were chosen */
  directory: textUpTo(255),
  files: listUpTo(
    v.object({
      /** relative to the directory. It is only a label, and is never opened. */
      name: textUpTo(4096),
      /** null: the file is too large */
      content: v.nullable(base64UpTo((GIVEN_BYTES_MAX / 3) * 4)),
    }),
    GIVEN_FILES_MAX,
  ),
});
export type GivenFiles = Infer<typeof givenFiles>;
