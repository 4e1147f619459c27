import { bin, check } from "./check.ts";

check("UI types", bin("svelte-check"), "--tsconfig", "renderer/tsconfig.json", "--fail-on-warnings");
check(
  "UI lint",
  bin("eslint"),
  "--config",
  "test/eslint.config.js",
  "--max-warnings",
  "0",
  "renderer/**/*.svelte{,.ts}",
);
