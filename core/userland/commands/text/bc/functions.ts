/** The math library of `bc -l`: e, l, s, c and a, computed with series. */
import {
  add,
  BcError,
  compare,
  type Decimal,
  divide,
  multiply,
  negated,
  ONE,
  squareRoot,
  whole,
  withScale,
  ZERO,
} from "./number.ts";

/** Guard digits, computed beyond the displayed scale. */
const GUARD = 12;

/** Sums a series of decreasing terms. @param next computes the nth term from the previous one */
function series(
  first: Decimal,
  next: (member: Decimal, at: number) => Decimal,
  part: (member: Decimal, at: number) => Decimal = (member) => member,
): Decimal {
  let [sum, member] = [part(first, 0), first];
  for (let at = 1; member.digits !== 0n; at++) {
    member = next(member, at);
    sum = add(sum, part(member, at));
  }
  return sum;
}

function exponential(x: Decimal, scale: number): Decimal {
  if (x.digits < 0n) return divide(ONE, exponential(negated(x), scale), scale);
  // small arguments need fewer terms
  let [halvings, small] = [0, withScale(x, scale)];
  for (; compare(small, ONE) > 0; halvings++) small = divide(small, whole(2), scale);
  let value = series(withScale(ONE, scale), (member, at) => divide(multiply(member, small, scale), whole(at), scale));
  for (; halvings > 0; halvings--) value = multiply(value, value, scale);
  return value;
}

function logarithm(x: Decimal, scale: number): Decimal {
  if (x.digits <= 0n) throw new BcError("Log of a number that is not positive");
  let [factor, near] = [2n, withScale(x, scale)];
  while (compare(near, whole(2)) >= 0 || compare(near, { digits: 5n, scale: 1 }) <= 0) {
    near = squareRoot(near, scale);
    factor *= 2n;
  }
  const ratio = divide(add(near, negated(ONE)), add(near, ONE), scale);
  const square = multiply(ratio, ratio, scale);
  const sum = series(
    ratio,
    (member) => multiply(member, square, scale),
    (member, at) => divide(member, whole(2 * at + 1), scale),
  );
  return multiply(sum, whole(factor), scale);
}

function arctangent(x: Decimal, scale: number): Decimal {
  if (x.digits < 0n) return negated(arctangent(negated(x), scale));
  let [doublings, small] = [0, withScale(x, scale)];
  for (; compare(small, { digits: 2n, scale: 1 }) > 0; doublings++)
    small = divide(small, add(ONE, squareRoot(add(ONE, multiply(small, small, scale)), scale)), scale);
  const square = negated(multiply(small, small, scale));
  const sum = series(
    small,
    (member) => multiply(member, square, scale),
    (member, at) => divide(member, whole(2 * at + 1), scale),
  );
  return multiply(sum, whole(2n ** BigInt(doublings)), scale);
}

function sine(x: Decimal, scale: number): Decimal {
  const round = multiply(arctangent(ONE, scale), whole(8), scale);
  const turned = add(x, negated(multiply(round, divide(x, round, 0), scale)));
  const square = negated(multiply(turned, turned, scale));
  return series(withScale(turned, scale), (member, at) =>
    divide(multiply(member, square, scale), whole(2 * at * (2 * at + 1)), scale),
  );
}

const cosine = (x: Decimal, scale: number): Decimal =>
  sine(add(x, multiply(arctangent(ONE, scale), whole(2), scale)), scale);

const KNOWN: Readonly<Record<string, (x: Decimal, scale: number) => Decimal>> = {
  e: exponential,
  l: logarithm,
  s: sine,
  c: cosine,
  a: arctangent,
};

export function callMathFunction(name: string, x: Decimal, scale: number): Decimal {
  const known = KNOWN[name];
  if (known === undefined) throw new BcError(`Function ${name} not defined.`);
  return x.digits === 0n && name !== "e" && name !== "c" && name !== "l"
    ? ZERO
    : withScale(known(x, scale + GUARD), scale);
}
