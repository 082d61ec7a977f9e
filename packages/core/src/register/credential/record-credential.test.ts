// A credential discloses only what its holder chooses; nothing else can be read from it or added to it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { provider } from "#crypto";
import { signer } from "../../../test-kit/register-people.ts";
import { decodeBase64Url, encodeBase64Url, encodeHex, encodeUtf8 } from "../../bytes.ts";
import { keyThumbprint } from "../../cose/cose-key.ts";
import { claimsOf, discloseOnly, issueCredential, readCredential, signedPart } from "./index.ts";

const birth = {
  state: "registered",
  holders: [],
  parcels: [],
  entries: [],
  fields: [
    { name: "name", value: "Ana Díaz" },
    { name: "date-of-birth", value: "2007-05-01" },
  ],
};
const about = {
  register: "births",
  record: "17",
  version: 2,
  issuer: "https://log.example.gov",
  issuedAt: 1_800_000_000,
};
const notary = signer("notary");

test("a credential can show a birth before 2008 without revealing the date", async () => {
  const whole = await issueCredential({ ...about, claims: claimsOf(birth, ["2008"]) }, notary);
  const shown = await discloseOnly(whole, ["date-of-birth before 2008"]);
  assert.deepEqual(await readCredential(shown), {
    ...about,
    claims: [{ name: "date-of-birth before 2008", value: true }],
    hidden: 3,
    signer: encodeHex(keyThumbprint(notary.publicKey)),
  });
  const text = shown
    .split(/[.~]/)
    .map((part) => new TextDecoder().decode(decodeBase64Url(part)))
    .join();
  assert.doesNotMatch(text, /2007-05|Díaz/);
  assert.deepEqual(signedPart(shown), signedPart(whole), "the log has the hash of the same bytes");
  await assert.rejects(discloseOnly(shown, ["name"]), { code: "MALFORMED_CREDENTIAL" });
});

test("a credential whose disclosure or signed part was changed is refused, and so is a malformed one", async () => {
  const whole = await issueCredential({ ...about, claims: claimsOf(birth) }, notary);
  const [signed = "", state = "", name = "", ...rest] = whole.split("~");
  const forge = (part: string, from: string, to: string): string =>
    encodeBase64Url(new TextEncoder().encode(new TextDecoder().decode(decodeBase64Url(part)).replace(from, to)));
  const changed = [signed, state, forge(name, "Ana", "Eva"), ...rest].join("~");
  await assert.rejects(readCredential(changed), { code: "VERIFY_SIGNATURE", message: /part of it is not what/ });
  const [header = "", body = "", signature = ""] = signed.split(".");
  const other = [header, forge(body, '"17"', '"18"'), signature].join(".");
  await assert.rejects(readCredential([other, state, name, ...rest].join("~")), { code: "VERIFY_SIGNATURE" });
  await assert.rejects(readCredential("eyJ"), { code: "MALFORMED_CREDENTIAL" });
});

test("a signature that could not be checked is not called forged", async (t) => {
  const whole = await issueCredential({ ...about, claims: claimsOf(birth) }, notary);
  const failure = new TypeError("Failed to fetch dynamically imported module");
  t.mock.method(provider, "verifySignature", () => Promise.reject(failure));
  await assert.rejects(readCredential(whole), (error) => error === failure);
});

test("a credential whose header has an unknown critical member is too new, unless it is forged", async () => {
  const whole = await issueCredential({ ...about, claims: claimsOf(birth) }, notary);
  const [header = "", body = "", signature = "", ...disclosures] = whole.split(/[.~]/);
  const members = JSON.parse(new TextDecoder().decode(decodeBase64Url(header)));
  const signed = `${encodeBase64Url(encodeUtf8(JSON.stringify({ ...members, crit: ["x"], x: 1 })))}.${body}`;
  const readWith = (signature: string) => readCredential([`${signed}.${signature}`, ...disclosures].join("~"));

  await assert.rejects(readWith(encodeBase64Url(await notary.sign(encodeUtf8(signed)))), {
    code: "UNSUPPORTED_FORMAT",
  });
  await assert.rejects(readWith(signature), { code: "VERIFY_SIGNATURE" });
});

test("a signed credential is refused for a reserved name or a time that is no number, but not for its times", async () => {
  const whole = await issueCredential({ ...about, claims: claimsOf(birth) }, notary);
  const [header = "", body = "", , ...disclosures] = whole.split(/[.~]/);
  const payload = JSON.parse(new TextDecoder().decode(decodeBase64Url(body)));
  const readWith = async (members: object) => {
    const signed = `${header}.${encodeBase64Url(encodeUtf8(JSON.stringify({ ...payload, ...members })))}`;
    const signature = encodeBase64Url(await notary.sign(encodeUtf8(signed)));
    return readCredential([`${signed}.${signature}`, ...disclosures].join("~"));
  };

  for (const members of [{ exp: "x" }, { nbf: null }, { "...": "x" }, { status: { _sd_decoy: 1 } }])
    await assert.rejects(readWith(members), { code: "VERIFY_SIGNATURE" }, JSON.stringify(members));
  assert.equal((await readWith({ exp: 1, nbf: 9_000_000_000 })).record, about.record);
});
