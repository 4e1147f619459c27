/**
 * What axe finds wrong on a page. Its code goes into a page once, and only what is wrong comes back: most of the time went into carrying
 * the one there and whole reports back.
 */
import axe from "axe-core";
import type { Page } from "playwright-core";

interface Look {
  /** only these rules; all when there are none */
  readonly rules?: readonly string[];
  readonly without?: readonly string[];
  /** a selector: only what stands there */
  readonly within?: string;
}

/** @returns a text for each rule that is broken, with the elements that break it */
export async function violations(
  page: Page,
  { rules = [], without = [], within = "html" }: Look = {},
): Promise<string[]> {
  if (!(await page.evaluate<boolean>("'axe' in window"))) await page.evaluate(axe.source);
  const options = {
    resultTypes: ["violations"],
    rules: Object.fromEntries(without.map((rule) => [rule, { enabled: false }])),
    ...(rules.length > 0 ? { runOnly: { type: "rule", values: rules } } : {}),
  };
  return page.evaluate<string[]>(`(async () => {
    // colours on their way to other colours would be judged half way
    await Promise.all(document.getAnimations().filter((one) => one instanceof CSSTransition).map((one) => one.finished.catch(() => undefined)));
    const { violations } = await axe.run(${JSON.stringify(within)}, ${JSON.stringify(options)});
    return violations.map((one) => one.id + ": " + one.nodes.map((node) => node.target.join(" ")).join("; "));
  })()`);
}

/** Behind it all is dimmed and cannot be used. */
const OVER = "dialog[open], [role=menu]";

/**
 * In both themes. The other theme has the same elements in other colours, so there only those are looked at.
 *
 * @returns what is wrong, with the theme before it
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
