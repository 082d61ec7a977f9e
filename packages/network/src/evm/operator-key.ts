/** The key with which a node's operator signs tokens. It is derived from the node's own, which a notary does not have. */
import { createECDH, hkdfSync } from "node:crypto";

/** P-256, in hexadecimal; the point is uncompressed. @param nodeKey the text of the node's key file */
export function deriveOperatorKey(nodeKey: string): { readonly secret: string; readonly point: string } {
  const secret = Buffer.from(hkdfSync("sha256", nodeKey.trim(), "", "attestry operator of a node", 32));
  const curve = createECDH("prime256v1");
  curve.setPrivateKey(secret);
  return { secret: secret.toString("hex"), point: curve.getPublicKey("hex") };
}
