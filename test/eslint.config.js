/**
 * ESLint checks only Svelte components and their stores. oxlint (.oxlintrc.json) checks all other files: it is
 * type-aware, and much faster.
 */
import eslint from "@eslint/js";
import svelte from "eslint-plugin-svelte";
import tseslint from "typescript-eslint";

export default tseslint.config(
  eslint.configs.recommended,
  ...tseslint.configs.recommended,
  ...svelte.configs.recommended,
  {
    files: ["renderer/**/*.svelte", "renderer/**/*.svelte.ts"],
    languageOptions: { parserOptions: { parser: tseslint.parser, extraFileExtensions: [".svelte"] } },
  },
  {
    rules: {
      // svelte-check and TypeScript report undefined names.
      "no-undef": "off",
      "@typescript-eslint/no-unused-vars": ["error", { argsIgnorePattern: "^_", varsIgnorePattern: "^_" }],
      // a Map or Set in a store is a plain index that is replaced or read as a whole; reactivity depends on the $state
      // around it
      "svelte/prefer-svelte-reactivity": "off",
      // terminal code matches control characters; a private rune is read by the template
      "no-control-regex": "off",
      "no-unused-private-class-members": "off",
    },
  },
);
