/** What a person, or a screen reader, reads in an element. */

/** Without a layout, it is unknown which elements touch, so a space separates the texts of any two. */
export function textOf(node: Node): string {
  // A long name is split only so that its middle can be cut.
  if (node instanceof Element && node.classList.contains("long-name")) return node.textContent;
  const parts = [...node.childNodes].map((child) => {
    if (child instanceof Element) return child.hasAttribute("hidden") ? "" : ` ${textOf(child)} `;
    return child.nodeType === Node.TEXT_NODE ? child.textContent : "";
  });
  return parts.join("").replace(/\s+/g, " ").trim();
}

export const nameOf = (element: Element): string => element.getAttribute("aria-label") ?? textOf(element);
