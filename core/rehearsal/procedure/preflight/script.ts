/** Shell code in a template literal. Backslashes stay as they are, except in `\${`, which is the shell's own `${`. */
export function sh(parts: TemplateStringsArray, ...values: readonly string[]): string {
  return String.raw({ raw: parts.raw.map((part) => part.replaceAll("\\${", "${")) }, ...values).trim();
}
