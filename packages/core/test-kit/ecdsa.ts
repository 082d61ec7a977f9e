/** Signs a digest, as a key service does. Node's own functions sign only messages. */
import { p256, p384 } from "@noble/curves/nist.js";

export type Curve = "P-256" | "P-384";

/** Returns the signature as r ‖ s (RFC 7518 §3.4). */
export function signEcdsaDigest(curve: Curve, privateKey: Uint8Array, digest: Uint8Array): Uint8Array {
  return (curve === "P-256" ? p256 : p384).sign(digest, privateKey, { prehash: false });
}
