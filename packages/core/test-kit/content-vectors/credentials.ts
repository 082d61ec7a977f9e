/** Vectors of credentials. They are written here by RFC 9901, since `issueCredential` takes random salts. */
import { encodeBase64Url, encodeUtf8, type Signer, sha256 } from "../../src/index.ts";
import { credentialContentType, jwkOf, signedPart } from "../../src/register/credential/index.ts";
import { signerOf } from "../word-signer.ts";
import { type ContentVector, vectorsOf } from "./case.ts";
import { keeper, openOffice, stranger, time } from "./office.ts";

const wallet = signerOf("ES256", "wallet");
const asked = { nonce: "n-0S6", audience: "https://bank.example.com" };

const encode = (value: unknown): string => encodeBase64Url(encodeUtf8(JSON.stringify(value)));
const hashOf = (text: string): string => encodeBase64Url(sha256(encodeUtf8(text)));

async function signJwt(header: object, payload: object, signer: Signer): Promise<string> {
  const signed = `${encode({ alg: "ES256", ...header })}.${encode(payload)}`;
  return `${signed}.${encodeBase64Url(await signer.sign(encodeUtf8(signed)))}`;
}

const name = encode(["c2FsdCBvZiB0aGUgbmFtZQ", "name", "A. Moreau"]);
const born = encode(["c2FsdCBvZiB0aGUgZGF0ZQ", "date-of-birth", "2020-03-14"]);

/** A birth credential that is bound to the wallet, and discloses the name alone. */
async function issue(signer: Signer): Promise<string> {
  const payload = {
    iss: "https://notary.example.gov",
    iat: time - 60,
    vct: "urn:attestry:register:births",
    register: "births",
    record: "B17",
    version: 1,
    cnf: { jwk: jwkOf(wallet.publicKey) },
    claims: { _sd: [name, born].map(hashOf).sort() },
    _sd_alg: "sha-256",
  };
  return `${await signJwt({ typ: "dc+sd-jwt", jwk: jwkOf(signer.publicKey) }, payload, signer)}~${name}~`;
}

export async function credentialVectors(): Promise<ContentVector[]> {
  const office = openOffice();
  const content = await issue(keeper);
  const forged = await issue(stranger);
  const about = { subject: "register:births/B17", contentType: credentialContentType };
  const entry = await office.register(signedPart(content), { ...about, by: keeper });
  const proof = await office.prove(entry);
  const superseded = await office.prove(entry, { later: [await office.withdraw(entry, "supersedes", { by: keeper })] });
  const presented = async (signer: Signer, changes: object = {}) => {
    const binding = { iat: time, aud: asked.audience, nonce: asked.nonce, sd_hash: hashOf(content), ...changes };
    return { content: content + (await signJwt({ typ: "kb+jwt" }, binding, signer)), options: asked };
  };
  const forgedAs = async (claims: object) =>
    ({ feature: "authority", content: forged, proof: await office.notarize(signedPart(forged), claims) }) as const;
  const usual = { fileName: "birth.sd-jwt", content, proof, trust: office.trustWithKeeper };
  return vectorsOf({ ...usual, kind: "credential", feature: "plain" }, [
    ["with one claim hidden", "verified"],
    ["with every claim, under another name", "verified", { content: `${content}${born}~`, fileName: "birth.txt" }],
    ["presented by its holder", "verified", await presented(wallet)],
    ["presented by a stranger", "invalid by credential", await presented(stranger)],
    ["presented with another nonce", "invalid by credential", await presented(wallet, { nonce: "earlier" })],
    [
      "presented to another audience",
      "invalid by credential",
      await presented(wallet, { aud: "https://shop.example.com" }),
    ],
    [
      "presented with other claims",
      "invalid by credential",
      await presented(wallet, { sd_hash: hashOf(`${content}${born}~`) }),
    ],
    ["without the key binding that was asked for", "incomplete by credential", { options: asked }],
    [
      "with an invented claim",
      "altered",
      { content: `${content}${encode(["c2FsdA", "date-of-birth", "2001-03-14"])}~` },
    ],
    ["superseded", "superseded by later", { feature: "later", proof: superseded }],
    ["by a stranger", "untrusted by authority", await forgedAs({ ...about, by: stranger })],
    ["by a stranger, under a free subject", "untrusted by credential", await forgedAs({ by: stranger })],
    ["signed by another key than its statement", "invalid by credential", await forgedAs({ ...about, by: keeper })],
  ]);
}
