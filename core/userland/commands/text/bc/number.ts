/** Decimal numbers that follow the scale rules of bc(1). */

export interface Decimal {
  /** without the decimal point */
  readonly digits: bigint;
  /** number of digits after the point */
  readonly scale: number;
}

export class BcError extends Error {}

export const ZERO: Decimal = { digits: 0n, scale: 0 };
export const ONE: Decimal = { digits: 1n, scale: 0 };

export const whole = (value: number | bigint): Decimal => ({ digits: BigInt(value), scale: 0 });
export const truth = (value: boolean): Decimal => (value ? ONE : ZERO);

/** A single operation on a longer number would block the whole lab. */
const DIGITS_MAX = 100_000;
const LARGEST = 1n << BigInt(Math.ceil(DIGITS_MAX * Math.log2(10)));
const tooLong = (): BcError => new BcError(`numbers are limited to ${DIGITS_MAX} digits in the lab`);

const tens = new Map<number, bigint>();

/** Cached, because a series uses the same few powers repeatedly. */
function tenTo(exponent: number): bigint {
  if (exponent > 2 * DIGITS_MAX) throw tooLong();
  if (tens.size > 64) tens.clear();
  if (!tens.has(exponent)) tens.set(exponent, 10n ** BigInt(exponent));
  return tens.get(exponent)!;
}

/** Excess digits are truncated, as in bc. */
export function withScale({ digits, scale }: Decimal, wanted: number): Decimal {
  return { digits: wanted >= scale ? digits * tenTo(wanted - scale) : digits / tenTo(scale - wanted), scale: wanted };
}

export const toInteger = (value: Decimal): number => Number(withScale(value, 0).digits);

export function compare(a: Decimal, b: Decimal): number {
  const scale = Math.max(a.scale, b.scale);
  const [x, y] = [withScale(a, scale).digits, withScale(b, scale).digits];
  return x < y ? -1 : x > y ? 1 : 0;
}

export function add(a: Decimal, b: Decimal): Decimal {
  const scale = Math.max(a.scale, b.scale);
  return { digits: withScale(a, scale).digits + withScale(b, scale).digits, scale };
}

export const negated = ({ digits, scale }: Decimal): Decimal => ({ digits: -digits, scale });

export function multiply(a: Decimal, b: Decimal, scale: number): Decimal {
  if (a.digits > LARGEST || -a.digits > LARGEST) throw tooLong();
  const all = a.scale + b.scale;
  return withScale({ digits: a.digits * b.digits, scale: all }, Math.min(all, Math.max(scale, a.scale, b.scale)));
}

export function divide(a: Decimal, b: Decimal, scale: number): Decimal {
  if (b.digits === 0n) throw new BcError("Divide by zero");
  return { digits: withScale(a, scale + b.scale).digits / b.digits, scale };
}

export function remainder(a: Decimal, b: Decimal, scale: number): Decimal {
  if (b.digits === 0n) throw new BcError("Modulo by zero");
  const wanted = Math.max(scale + b.scale, a.scale);
  const quotient = divide(a, b, scale);
  return withScale(add(a, negated({ digits: quotient.digits * b.digits, scale: quotient.scale + b.scale })), wanted);
}

export function power(a: Decimal, b: Decimal, scale: number): Decimal {
  const exponent = toInteger(b);
  const size = Math.abs(exponent);
  if (size * Math.log10(Math.min(Number.MAX_VALUE, Math.abs(Number(a.digits)))) > 2 * DIGITS_MAX) throw tooLong();
  const all: Decimal = { digits: a.digits ** BigInt(size), scale: a.scale * size };
  return exponent < 0 ? divide(ONE, all, scale) : withScale(all, Math.min(all.scale, Math.max(scale, a.scale)));
}

export function squareRoot(value: Decimal, scale: number): Decimal {
  if (value.digits < 0n) throw new BcError("Square root of a negative number");
  const wanted = Math.max(scale, value.scale);
  const square = withScale(value, wanted * 2).digits;
  if (square < 2n) return { digits: square, scale: wanted };
  let root = 1n << BigInt(Math.ceil(square.toString(2).length / 2));
  for (let next = (root + square / root) / 2n; next < root; next = (root + square / root) / 2n) root = next;
  return { digits: root, scale: wanted };
}

const DIGITS = "0123456789ABCDEF";

/** @param base the input base, 2 to 16 */
export function parsed(text: string, base: number): Decimal {
  const [before, behind = ""] = text.split(".") as [string, string?];
  if (base === 10) return { digits: BigInt((before + behind).replace(/[A-F]/g, "9") || "0"), scale: behind.length };
  const value = [...(before + behind)].reduce(
    (sum, digit) =>
      sum * BigInt(base) +
      BigInt(before.length === 1 && behind === "" ? DIGITS.indexOf(digit) : Math.min(DIGITS.indexOf(digit), base - 1)),
    0n,
  );
  return behind === ""
    ? whole(value)
    : divide(whole(value), whole(BigInt(base) ** BigInt(behind.length)), behind.length);
}

const LINE = 69;

/** Formats like bc: no zero before the point, and long numbers are wrapped. */
export function shown({ digits, scale }: Decimal, base: number): string {
  const sign = digits < 0n ? "-" : "";
  const size = digits < 0n ? -digits : digits;
  if (size === 0n) return "0";
  const inLines = (text: string): string => (sign + text).replace(new RegExp(`.{${LINE - 1}}(?=..)`, "g"), "$&\\\n");
  if (base === 10) {
    const all = size.toString().padStart(scale, "0");
    return inLines(scale === 0 ? all : `${all.slice(0, -scale)}.${all.slice(-scale)}`);
  }
  const unit = tenTo(scale);
  let [before, behind] = [size / unit, size % unit];
  const digitOf = (value: bigint): string =>
    base <= 16 ? DIGITS[Number(value)]! : ` ${String(value).padStart(String(base - 1).length, "0")}`;
  let text = before === 0n && base <= 16 ? "" : before === 0n ? digitOf(0n) : "";
  for (; before > 0n; before /= BigInt(base)) text = digitOf(before % BigInt(base)) + text;
  if (scale > 0) {
    text += ".";
    // print enough digits to match the decimal precision
    for (let reached = 1n; reached < unit; reached *= BigInt(base)) {
      behind *= BigInt(base);
      text += digitOf(behind / unit);
      behind %= unit;
    }
  }
  return inLines(text);
}
