/** Shares: fractions of whole numbers, in lowest terms. Percentages cannot represent thirds exactly. */
import { refuseStep } from "./refusal-reasons.ts";

/** Numerator and denominator, in lowest terms; 0 < numerator ≤ denominator ≤ 2^53 − 1. */
export type Share = readonly [numerator: number, denominator: number];

/** An intermediate result: any size, any sign, not reduced. */
export type Fraction = readonly [bigint, bigint];

const zeroFraction: Fraction = [0n, 1n];

export function toFraction([numerator, denominator]: Share): Fraction {
  return [BigInt(numerator), BigInt(denominator)];
}

/**
 * The largest denominator of a sum, which is the limit of the ledger contract's arithmetic. Real shares are far below
 * it, and larger numbers would be slow.
 */
const maxDenominator = 2n ** 256n;

export function addFractions([a, b]: Fraction, [c, d]: Fraction): Fraction {
  if (b === d) return [a + c, b];
  const total = reduceFraction([a * d + c * b, b * d]);
  if (total[1] > maxDenominator)
    refuseStep("SHARES", "The shares have too many different denominators. Use a common denominator.");
  return total;
}

export function subtractFractions(a: Fraction, [c, d]: Fraction): Fraction {
  return addFractions(a, [-c, d]);
}

/** Negative if the first fraction is the smaller, 0 if they are equal. */
export function compareFractions([a, b]: Fraction, [c, d]: Fraction): number {
  const difference = a * d - c * b;
  return difference < 0n ? -1 : difference > 0n ? 1 : 0;
}

export function sumShares(shares: readonly Share[]): Fraction {
  return shares.map(toFraction).reduce(addFractions, zeroFraction);
}

export function equalsOne(total: Fraction): boolean {
  return total[0] === total[1];
}

/** Reduces to lowest terms. Throws `Refused` if the numbers are too large for a register to store. */
export function toShare(value: Fraction): Share {
  const [numerator, denominator] = reduceFraction(value);
  if (denominator > BigInt(Number.MAX_SAFE_INTEGER))
    refuseStep("SHARES", "The shares are too small to store. Bring them to a common denominator first.");
  return [Number(numerator), Number(denominator)];
}

export function isShare([numerator, denominator]: Share): boolean {
  return numerator > 0 && numerator <= denominator && smallGcd(numerator, denominator) === 1;
}

function reduceFraction([numerator, denominator]: Fraction): Fraction {
  const common = gcd(numerator < 0n ? -numerator : numerator, denominator);
  return [numerator / common, denominator / common];
}

const maxSafeInteger = BigInt(Number.MAX_SAFE_INTEGER);

export function gcd(a: bigint, b: bigint): bigint {
  if (a <= maxSafeInteger && b <= maxSafeInteger) return BigInt(smallGcd(Number(a), Number(b)));
  let large = a;
  let small = b;
  while (small !== 0n) [large, small] = [small, large % small];
  return large;
}

/** The greatest common divisor of small numbers, which nearly all shares have. It is ten times faster than `bigint`. */
function smallGcd(a: number, b: number): number {
  let large = a;
  let small = b;
  while (small !== 0) [large, small] = [small, large % small];
  return large;
}
