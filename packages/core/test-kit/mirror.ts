/** For tests: derives the second valid signature of an ECDSA-signed statement, which needs no key. */
import { encodeSign1, parseSign1, parseStatement } from "../src/index.ts";

const curveOrders = {
  ES256: 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n,
  ES384: 0xffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973n,
} as const;

/** The same statement with the other valid signature: (r, n − s). */
export function mirror(statement: Uint8Array): Uint8Array {
  const { algorithm } = parseStatement(statement);
  if (algorithm !== "ES256" && algorithm !== "ES384") throw new Error("Only ECDSA has a second signature.");
  const parts = parseSign1(statement);
  const half = parts.signature.length / 2;
  const s = curveOrders[algorithm] - BigInt(`0x${parts.signature.subarray(half).toHex()}`);
  const signature = new Uint8Array(parts.signature);
  signature.set(Uint8Array.fromHex(s.toString(16).padStart(2 * half, "0")), half);
  return encodeSign1({ ...parts, signature });
}
