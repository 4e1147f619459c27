// Made by tools/catalogues.mjs of what lies beside it: a new file is found by itself.
export { damage as "apiserver-expired" } from "./apiserver-expired.ts";
export { damage as "certificate-expired" } from "./certificate-expired.ts";
export { damage as "data-deleted" } from "./data-deleted.ts";
export { damage as "torn-write" } from "./torn-write.ts";
