import { expect, test } from "vitest";
import { SecretFinder } from "./secret-finder.ts";

test("Base64 that was harmless is hidden once its text is known to be a secret", () => {
  const finder = new SecretFinder();
  const encoded = btoa("my hunter22");
  expect(finder.hide(encoded)).toBe(encoded);
  finder.learn("hunter22");
  expect(finder.hide(encoded)).toBe("*".repeat(encoded.length));
});
