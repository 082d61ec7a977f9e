/** Whether a point is on P-256 or P-384 (SEC 1 §3.2.2.1). Web Crypto checks that too, but not synchronously. */
import { encodeHex } from "../bytes.ts";

/** y² = x³ − 3x + b modulo p (SP 800-186 §3.2.1). */
const curves: Readonly<Record<"ES256" | "ES384", { readonly p: bigint; readonly b: bigint }>> = {
  ES256: {
    p: 2n ** 256n - 2n ** 224n + 2n ** 192n + 2n ** 96n - 1n,
    b: 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn,
  },
  ES384: {
    p: 2n ** 384n - 2n ** 128n - 2n ** 96n + 2n ** 32n - 1n,
    b: 0xb3312fa7e23ee7e4988e056be3f82d19181d9c6efe8141120314088f5013875ac656398d8a2ed19d2a85c8edd3ec2aefn,
  },
};

/** @param point 04 ‖ x ‖ y */
export function isOnCurve(algorithm: keyof typeof curves, point: Uint8Array): boolean {
  const { p, b } = curves[algorithm];
  const middle = (point.length + 1) / 2;
  const x = BigInt(`0x${encodeHex(point.subarray(1, middle))}`);
  const y = BigInt(`0x${encodeHex(point.subarray(middle))}`);
  return x < p && y < p && (y * y - x ** 3n + 3n * x - b) % p === 0n;
}
