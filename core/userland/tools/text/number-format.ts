/** Formats numbers as C's printf does. JavaScript rounds halves up, while C rounds them to even. */

/** Enough digits that no double near a tie has only zeros there by coincidence. */
const EXACT = 100;

/** `%f` of a number that is finite and not negative. */
export function fixed(number: number, places: number): string {
  if (number >= 1e21) return BigInt(number).toString() + (places > 0 ? `.${"0".repeat(places)}` : "");
  if (places > EXACT) return fixed(number, EXACT) + "0".repeat(places - EXACT);
  const rounded = number.toFixed(places);
  // only such a number can be exactly halfway
  if (places === EXACT || !Number.isInteger(number * 2 ** (places + 1))) return rounded;
  const longer = number.toFixed(places + 1);
  return longer.endsWith("5") &&
    Number(rounded.at(-1)) % 2 === 1 &&
    Number(number.toFixed(EXACT).slice(longer.length)) === 0
    ? longer.slice(0, places === 0 ? -2 : -1)
    : rounded;
}

/** `%e` of such a number. */
export function exponential(number: number, places: number): string {
  if (places >= EXACT) return exponential(number, EXACT - 1).replace("e", `${"0".repeat(places - EXACT + 1)}e`);
  let [digits, exponent] = number.toExponential(places).split("e") as [string, string];
  const [longer, sameExponent] = number.toExponential(places + 1).split("e") as [string, string];
  if (
    longer.endsWith("5") &&
    Number(digits.at(-1)) % 2 === 1 &&
    Number(number.toExponential(EXACT).split("e")[0]!.slice(longer.length)) === 0
  )
    [digits, exponent] = [longer.slice(0, places === 0 ? -2 : -1), sameExponent];
  return `${digits}e${exponent[0]}${exponent.slice(1).padStart(2, "0")}`;
}

/** `%g` of a finite number. @param whole keeps trailing zeros, as `%#g` does */
export function general(number: number, precision: number, whole: boolean): string {
  if (number < 0 || Object.is(number, -0)) return `-${general(-number, precision, whole)}`;
  const digits = Math.max(1, precision);
  if (number >= 1e-4 && !whole && digits <= EXACT && !Number.isInteger(number * 2 ** (digits + 5))) {
    // fast path for nearly all numbers: no tie and no exponent
    const text = number.toPrecision(digits);
    if (!text.includes("e")) return withoutZeros(text);
  }
  const scientific = exponential(number, digits - 1);
  const exponent = Number(scientific.slice(scientific.indexOf("e") + 1));
  const asFixed = exponent >= -4 && exponent < digits;
  const text = asFixed ? fixed(number, digits - 1 - exponent) : scientific;
  return whole ? text : asFixed ? withoutZeros(text) : text.replace(/(\.\d*?)0+e/, "$1e").replace(".e", "e");
}

function withoutZeros(text: string): string {
  if (!text.includes(".")) return text;
  let end = text.length;
  while (text[end - 1] === "0") end--;
  return text.slice(0, text[end - 1] === "." ? end - 1 : end);
}
