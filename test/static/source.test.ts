import { bin, check } from "./check.ts";

check("formatting", bin("oxfmt"), "--check");
check("types and lint", bin("oxlint"), "--type-aware", "--type-check", ".");
check("generated codecs", "tools/protogen/generate.mjs", "--check");
