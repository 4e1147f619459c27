// Made by tools/catalogs.mjs from the files in this directory. Do not edit.
export { fault as "apiserver-expired" } from "./apiserver-expired.ts";
export { fault as "certificate-expired" } from "./certificate-expired.ts";
export { fault as "clock-skew" } from "./clock-skew.ts";
export { fault as "data-deleted" } from "./data-deleted.ts";
export { fault as "disk-full" } from "./disk-full.ts";
export { fault as "failing-fsync" } from "./failing-fsync.ts";
export { fault as "flipped-bit" } from "./flipped-bit.ts";
export { fault as "slow-fsync" } from "./slow-fsync.ts";
export { fault as "torn-write" } from "./torn-write.ts";
