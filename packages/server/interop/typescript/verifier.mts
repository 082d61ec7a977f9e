// A holder presents one claim, and a verifier who knows only a root certificate checks it. Nothing here is Attestry's.
// Arguments: the root's file, the credential's, that of the holder's key, and the claim's name.
import { createHash, createPublicKey, type KeyObject, sign, verify, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { SdJwtVcInstance } from "@sd-jwt/sd-jwt-vc";

const [root = "", credential = "", holder = ""] = process.argv.slice(2, 5).map((file) => readFileSync(file, "utf8"));
const dsaEncoding = "ieee-p1363";
const hasher = (data: string | ArrayBuffer): Uint8Array =>
  createHash("sha256")
    .update(Buffer.from(data as string))
    .digest();

function isSignedBy(key: KeyObject, data: string, signature: string): boolean {
  return verify("sha256", Buffer.from(data), { key, dsaEncoding }, Buffer.from(signature, "base64url"));
}

function isSignedByChain(data: string, signature: string): boolean {
  const { x5c } = JSON.parse(Buffer.from(data.split(".")[0] ?? "", "base64url").toString()) as { x5c: string[] };
  const chain = [...x5c.map((der) => new X509Certificate(Buffer.from(der, "base64"))), new X509Certificate(root)];
  const isLinked = chain
    .slice(1)
    .every((by, at) => by.ca && chain[at]?.checkIssued(by) && chain[at].verify(by.publicKey));
  return isLinked && chain[0] !== undefined && isSignedBy(chain[0].publicKey, data, signature);
}

const wallet = new SdJwtVcInstance({
  hasher,
  kbSignAlg: "ES256",
  kbSigner: (data) => sign("sha256", Buffer.from(data), { key: holder, dsaEncoding }).toString("base64url"),
});
const payload = { iat: Math.floor(Date.now() / 1000), aud: "https://bank.example", nonce: "8f3a61" };
const presented = await wallet.present(credential, { claims: { [process.argv[5] ?? ""]: true } } as never, {
  kb: { payload },
});

const verifier = new SdJwtVcInstance({
  hasher,
  loadTypeMetadataFormat: true,
  verifier: isSignedByChain,
  statusVerifier: isSignedByChain,
  kbVerifier: (data, signature, { cnf }) =>
    isSignedBy(createPublicKey({ format: "jwk", key: cnf?.jwk as never }), data, signature),
});
const verdict = await verifier.verify(presented, { keyBindingNonce: payload.nonce }).then(
  ({ payload: shown }) => `accepted ${JSON.stringify(shown["claims"])}`,
  (error: Error) => `refused: ${error.message}`,
);
console.log(JSON.stringify({ presented, verdict }));
