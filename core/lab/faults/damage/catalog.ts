// Made by tools/catalogs.mjs from the files in this directory. Do not edit.
export { damage as "apiserver-expired" } from "./apiserver-expired.ts";
export { damage as "certificate-expired" } from "./certificate-expired.ts";
export { damage as "data-deleted" } from "./data-deleted.ts";
export { damage as "torn-write" } from "./torn-write.ts";
