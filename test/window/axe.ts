/**
 * Accessibility checks with axe. axe is injected once per page and returns only violations, because transferring its
 * source and full reports takes longer than the checks.
 */
import axe from "axe-core";
import type { Page } from "playwright-core";

interface Scope {
  /** the rules to run; all if empty */
  readonly rules?: readonly string[];
  readonly without?: readonly string[];
  /** a selector that limits the check */
  readonly within?: string;
}

/** @returns one line for each violated rule, with the offending elements */
export async function violations(
  page: Page,
  { rules = [], without = [], within = "html" }: Scope = {},
): Promise<string[]> {
  if (!(await page.evaluate<boolean>("'axe' in window"))) await page.evaluate(axe.source);
  const options = {
    resultTypes: ["violations"],
    rules: Object.fromEntries(without.map((rule) => [rule, { enabled: false }])),
    ...(rules.length > 0 ? { runOnly: { type: "rule", values: rules } } : {}),
  };
  return page.evaluate<string[]>(`(async () => {
    // wait for CSS transitions, or axe would check intermediate colors
    await Promise.all(document.getAnimations().filter((one) => one instanceof CSSTransition).map((one) => one.finished.catch(() => undefined)));
    const { violations } = await axe.run(${JSON.stringify(within)}, ${JSON.stringify(options)});
    return violations.map((one) => one.id + ": " + one.nodes.map((node) => node.target.join(" ")).join("; "));
  })()`);
}

/** Overlays. The page behind them is dimmed and inert. */
const OVER = "dialog[open], [role=menu]";

/**
 * Checks both themes. They have the same elements, so only color contrast is checked in the dark one.
 *
 * @returns the violations, each prefixed with its theme
 */
export async function violationsInThemes(page: Page): Promise<string[]> {
  const within = (await page.locator(OVER).count()) > 0 ? OVER : "html";
  const found: string[] = [];
  await page.emulateMedia({ colorScheme: "light" });
  for (const text of await violations(page, { without: within === "html" ? [] : ["color-contrast"] }))
    found.push(`light: ${text}`);
  for (const theme of within === "html" ? (["dark"] as const) : (["light", "dark"] as const)) {
    await page.emulateMedia({ colorScheme: theme });
    for (const text of await violations(page, { rules: ["color-contrast"], within })) found.push(`${theme}: ${text}`);
  }
  return found;
}
