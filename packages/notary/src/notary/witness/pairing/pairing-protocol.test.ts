import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { createVerifierKey, signatureType } from "@attestry/core";
import { createEd25519SignerFromSeed } from "../../../../../platform/src/keys/derived-keys.ts";
import {
  computeCode,
  encodeInvitation,
  hashOffer,
  type Offer,
  parseInvitation,
  parseOffer,
} from "./pairing-protocol.ts";

const id = "a".repeat(32);
const randomHex = (): string => randomBytes(32).toString("hex");
const keyOf = (name: string, type: Parameters<typeof createVerifierKey>[2]): string =>
  createVerifierKey(name, createEd25519SignerFromSeed(randomBytes(32)).publicKey, type).text;

function createOffer(origin: string, asksToCosign = true): Offer {
  return {
    url: `https://${origin}`,
    organization: `County of ${origin}`,
    origin,
    logKeys: [keyOf(origin, signatureType.ed25519)],
    witnessKeys: [keyOf(`${origin}/witness`, signatureType.ed25519Cosignature)],
    asksToCosign,
    endHash: randomHex(),
    nonce: randomHex(),
  };
}

test("the code and the commitment depend on every member of the offers", () => {
  const [alder, birch, other] = [
    createOffer("alder.example"),
    createOffer("birch.example"),
    createOffer("x.example", false),
  ];
  const code = computeCode(id, alder, birch);
  assert.match(code, /^\d{4} \d{4}$/);
  for (const [member, value] of Object.entries(other)) {
    assert.notEqual(computeCode(id, { ...alder, [member]: value }, birch), code, member);
    assert.notEqual(computeCode(id, alder, { ...birch, [member]: value }), code, member);
    assert.notEqual(hashOffer(id, { ...alder, [member]: value }), hashOffer(id, alder), member);
  }
});

test("an invitation survives a mail program's line breaks, and a damaged one is refused", () => {
  const invitation = { url: "https://alder.example", id, commitment: randomHex() };
  const text = encodeInvitation(invitation);
  assert.deepEqual(parseInvitation(` ${text.replace(/.{60}/g, "$&\r\n")}\n`), invitation);
  const badUrls = ["ftp://alder.example", "https://alder.example/path", "https://user@alder.example"];
  for (const bad of ["", "hello", text.slice(0, -9), ...badUrls.map((url) => encodeInvitation({ ...invitation, url }))])
    assert.throws(() => parseInvitation(bad), { code: "MALFORMED_REQUEST" }, bad);
});

test("an offer has only keys of its own log's name, and a printable name", () => {
  const offer = createOffer("alder.example");
  assert.deepEqual(parseOffer(JSON.stringify(offer)), offer);
  const changes: Partial<Offer>[] = [
    { logKeys: createOffer("birch.example").logKeys },
    { witnessKeys: createOffer("birch.example").witnessKeys },
    { witnessKeys: [keyOf("alder.example/witness", signatureType.ed25519)] },
    { witnessKeys: [] },
    { logKeys: ["no key"] },
    { organization: "Alder\nCounty" },
    { organization: "" },
  ];
  for (const change of changes)
    assert.throws(
      () => parseOffer(JSON.stringify({ ...offer, ...change })),
      { code: "MALFORMED_REQUEST" },
      JSON.stringify(change),
    );
});
