import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import * as fc from "fast-check";
import { extension, type Issued, issue, KeyUsageFlags, noon, pem } from "../../test-kit/certificates.ts";
import { noOpenssl, opensslFolder } from "../../test-kit/openssl.ts";
import { assertUnsupported, disableWebCrypto } from "../../test-kit/outcome.ts";
import { positions, runs } from "../../test-kit/runs.ts";
import {
  attributeType,
  certificateId,
  grant,
  imprint,
  infoExtension,
  issueAuthority,
  issuerSerial,
  makeToken,
  type Parts,
  purpose,
  purposes,
  rsaPkcs1,
  sha1Imprint,
  signingCertificate,
  stampedAt,
} from "../../test-kit/time-stamps.ts";
import { concatBytes, encodeUtf8 } from "../bytes.ts";
import { isAttestryError } from "../errors.ts";
import { parseCertificate } from "../x509/certificate.ts";
import { DerReader } from "../x509/der.ts";
import {
  derContext,
  derElement,
  derInteger,
  derNull,
  derOctets,
  derOid,
  derSequence,
  derSet,
  derText,
} from "../x509/der-writer.ts";
import { type CheckTimeStampOptions, checkTimeStamp, type TimeStamp } from "./check-time-stamp.ts";
import { digestOf, encodeDigestAlgorithm } from "./digest-algorithms.ts";
import type { TimeStampFault } from "./time-stamp-errors.ts";
import { encodeImprint } from "./time-stamp-request.ts";
import { parseTimeStampToken } from "./time-stamp-token.ts";

const openssl = opensslFolder();
after(() => openssl.remove());

let root: Issued;
let authority: Issued;
let other: Issued;

before(async () => {
  root = await issue({ subject: "CN=Root", ca: {} });
  authority = await issueAuthority({ by: root });
  other = await issueAuthority({ by: root });
});

test("openssl, which these tests compare with, accepts a valid token and refuses an invalid one", {
  skip: noOpenssl,
}, async () => {
  const token = await makeToken({ authority });
  const stranger = await issue({ subject: "CN=Stranger", ca: {} });
  assert.deepEqual([opensslAccepts(token, [root.der]), opensslAccepts(token, [stranger.der])], [true, false]);
});

/** Whether `openssl ts -verify` accepts the token at the time that it states; `undefined` where there is no openssl. */
function opensslAccepts(token: Uint8Array, roots: readonly Uint8Array[]): boolean | undefined {
  if (noOpenssl !== false) return undefined;
  openssl.write("reply.tsr", grant(token));
  openssl.write("roots.pem", pem(...roots));
  const digest = Buffer.from(imprint.digest).toString("hex");
  try {
    openssl.run(
      "ts",
      "-verify",
      "-digest",
      digest,
      "-in",
      "reply.tsr",
      "-CAfile",
      "roots.pem",
      "-attime",
      `${stampedAt}`,
    );
    return true;
  } catch {
    return false;
  }
}

type Options = Partial<CheckTimeStampOptions> & { readonly askOpenssl?: false };

async function accepts(parts: Partial<Parts> = {}, { askOpenssl, ...options }: Options = {}): Promise<TimeStamp> {
  const token = await makeToken({ authority, ...parts });
  const roots = options.roots ?? [root.der];
  const stamp = await checkTimeStamp({ token, imprint, roots, ...options });
  if (askOpenssl !== false) assert.notEqual(opensslAccepts(token, roots), false, "openssl refuses it");
  return stamp;
}

function isFault(error: unknown, reason: TimeStampFault | "malformed"): true {
  assert.ok(isAttestryError(error), String(error));
  assert.equal(error.code, reason === "malformed" ? "MALFORMED_TIME_STAMP" : "VERIFY_TIME_STAMP", error.message);
  if (reason !== "malformed") assert.equal(error.data["reason"], reason, error.message);
  return true;
}

/** Asserts that we and openssl refuse the token. Pass `askOpenssl: false` where openssl is less strict. */
async function refuses(
  reason: TimeStampFault | "malformed",
  parts: Partial<Parts> = {},
  { askOpenssl, ...options }: Options = {},
): Promise<void> {
  const token = await makeToken({ authority, ...parts });
  const roots = options.roots ?? [root.der];
  await assert.rejects(checkTimeStamp({ token, imprint, roots, ...options }), (error) => isFault(error, reason));
  if (askOpenssl !== false) assert.notEqual(opensslAccepts(token, roots), true, "openssl accepts it");
}

test("a valid token gives its time, the authority's name, its policy and serial number", async () => {
  assert.deepEqual(await accepts(), {
    time: stampedAt,
    accuracy: undefined,
    authority: "CN=Time",
    root: "CN=Root",
    policy: "1.2.3.4",
    serial: "1234",
  });
});

test("a fraction of a second is cut off, and accuracy is in seconds", async () => {
  const accuracy = derSequence(
    derInteger(2),
    derElement(0x80, Uint8Array.of(5)),
    derElement(0x81, Uint8Array.of(3, 0x20)),
  );
  const stamp = await accepts({ time: "20260601120000.999Z", infoRest: [accuracy] });
  assert.equal(stamp.time, stampedAt);
  assert.equal(stamp.accuracy, 2.0058);
});

test("times and accuracies are refused unless they are in canonical form", async () => {
  for (const time of [
    "20260601120000",
    "20260601120000.5+0000",
    "20260601120000.50Z",
    "20260601120000.Z",
    "202606011200Z",
  ])
    await refuses("malformed", { time }, { askOpenssl: false });
  for (const time of ["20260631120000Z", "20260601240000Z", "20260601120060Z", "20260601120000,5Z"])
    await refuses("malformed", { time }, { askOpenssl: false });
  for (const micros of [[0], [3, 0xe8], [0, 5], [0x80], [], [0, 0, 1]]) {
    const accuracy = derSequence(derElement(0x81, Uint8Array.from(micros)));
    await refuses("malformed", { infoRest: [accuracy] }, { askOpenssl: false });
  }
});

test("a stamp of other data, or of another digest of it, is refused", async () => {
  await refuses("imprint", { imprint: encodeImprint({ ...imprint, digest: new Uint8Array(32) }) });
  await refuses("imprint", { imprint: encodeImprint({ algorithm: "SHA-384", digest: new Uint8Array(48) }) });
  await refuses("malformed", {
    imprint: derSequence(derSequence(derOid("2.16.840.1.101.3.4.2.1")), derOctets(new Uint8Array(31))),
  });
});

test("the token must repeat the nonce that was sent", async () => {
  const infoRest = [derInteger(0xcafe)];
  await accepts({ infoRest }, { nonce: Uint8Array.of(0, 0xca, 0xfe) });
  await accepts({ infoRest });
  await refuses("nonce", { infoRest }, { nonce: Uint8Array.of(0xca, 0xff), askOpenssl: false });
  await refuses("nonce", {}, { nonce: Uint8Array.of(0), askOpenssl: false });
});

test("a stamp later than the given upper bound is refused", async () => {
  await accepts({}, { at: stampedAt });
  await refuses("time", {}, { at: stampedAt - 1, askOpenssl: false });
  await refuses("time", {}, { at: Number.NaN, askOpenssl: false });
});

test("the chain must have been valid at the stamp's time, even if it expired later", async () => {
  const [start, end] = [noon("2026-05-01"), noon("2026-06-01")];
  const short = await issueAuthority({ by: root, notBefore: start, notAfter: end });
  await accepts({ authority: short, time: "20260520120000Z" }, { askOpenssl: false });
  await accepts({ authority: short }, { askOpenssl: false }); // openssl treats the last second of validity as expired
  await accepts({ authority: short, time: "20260501120000Z" }, { askOpenssl: false });
  await refuses("expired", { authority: short, time: "20260601120001Z" }, { askOpenssl: false });
  await refuses("not_yet_valid", { authority: short, time: "20260501115959Z" }, { askOpenssl: false });
  const shortRoot = await issue({ subject: "CN=Short", ca: {}, notBefore: start, notAfter: end });
  const under = await issueAuthority({ by: shortRoot });
  await accepts({ authority: under }, { roots: [shortRoot.der], askOpenssl: false });
  await refuses(
    "expired",
    { authority: under, time: "20260602120000Z" },
    { roots: [shortRoot.der], askOpenssl: false },
  );
});

test("the certificate's extended key usage must be critical and allow only time stamping", async () => {
  const wrong = [
    [],
    [purposes(false, purpose.timeStamping)],
    [purposes(true, purpose.timeStamping, purpose.codeSigning)],
    [purposes(true, purpose.codeSigning)],
    [purposes(true, "2.5.29.37.0")],
  ];
  for (const extensions of wrong)
    await refuses("purpose", { authority: await issueAuthority({ by: root, extensions }) });
  for (const second of [purpose.documentSigning, purpose.timeStamping]) {
    const extensions = [purposes(true, purpose.timeStamping, second)];
    await refuses("purpose", { authority: await issueAuthority({ by: root, extensions }) }, { askOpenssl: false });
  }
});

test("if the certificate restricts its key usage, it must allow signing only", async () => {
  const { digitalSignature, nonRepudiation, keyEncipherment } = KeyUsageFlags;
  for (const usage of [null, nonRepudiation, digitalSignature | nonRepudiation])
    await accepts({ authority: await issueAuthority({ by: root, usage }) });
  for (const usage of [keyEncipherment, digitalSignature | keyEncipherment])
    await refuses("key_usage", { authority: await issueAuthority({ by: root, usage }) });
});

test("the signer must name its certificate, in either version of the attribute", async () => {
  const { signingCertificate: v1, signingCertificateV2: v2 } = attributeType;
  const id = (...rest: Parameters<typeof certificateId>) => signingCertificate(certificateId(...rest));
  await accepts({ attributes: { [v2]: null, [v1]: id(authority.der, "SHA-1") } });
  await accepts({ attributes: { [v1]: id(authority.der, "SHA-1") } });
  await accepts({ attributes: { [v2]: id(authority.der, "SHA-512") } });
  await accepts({ attributes: { [v2]: id(authority.der, "SHA-256", issuerSerial(authority.der)) } });
  await refuses("signing_certificate", { attributes: { [v2]: null } });
  await refuses("signing_certificate", { attributes: { [v2]: signingCertificate() } });
  await refuses("signing_certificate", { attributes: { [v2]: id(other.der) } });
  await refuses("signing_certificate", {
    attributes: { [v2]: id(authority.der, "SHA-256", issuerSerial(authority.der, 1)) },
  });
  await refuses("signing_certificate", { attributes: { [v1]: id(other.der, "SHA-1") } });
  const swapped = signingCertificate(certificateId(root.der), certificateId(authority.der));
  await refuses("signing_certificate", { attributes: { [v2]: swapped }, certificates: [authority.der, root.der] });
});

test("if the signer names further certificates, only those may be used in its chain", async () => {
  const between = await issue({ subject: "CN=Between", by: root, ca: {} });
  const leaf = await issueAuthority({ by: between });
  const certificates = [leaf.der, between.der];
  const named = (...ders: Uint8Array[]) => ({
    [attributeType.signingCertificateV2]: signingCertificate(...ders.map((der) => certificateId(der))),
  });
  await accepts({ authority: leaf, certificates, attributes: named(leaf.der, between.der) });
  await refuses("untrusted_root", { authority: leaf, certificates, attributes: named(leaf.der, other.der) });
});

test("the chain must lead to a trusted root, through CAs that may issue it", async () => {
  const stranger = await issue({ subject: "CN=Stranger", ca: {} });
  const namesake = await issue({ subject: "CN=Root", ca: {} });
  await refuses("untrusted_root", {}, { roots: [] });
  await refuses("untrusted_root", {}, { roots: [stranger.der] });
  await refuses("bad_signature", {}, { roots: [namesake.der] });
  await accepts({}, { roots: [stranger.der, namesake.der, root.der] });
  await accepts({}, { roots: [authority.der], askOpenssl: false }); // openssl needs -partial_chain
  const notCa = await issue({ subject: "CN=Clerk", by: root, usage: KeyUsageFlags.keyCertSign });
  await refuses("not_a_ca", await below(notCa));
  const noSigning = await issue({ subject: "CN=Clerk", by: root, ca: {}, usage: KeyUsageFlags.digitalSignature });
  await refuses("key_usage", await below(noSigning));
  const narrow = await issue({ subject: "CN=Narrow", ca: { pathLength: 0 } });
  const between = await issue({ subject: "CN=Between", by: narrow, ca: {} });
  await refuses("path_length", await below(between), { roots: [narrow.der] });
  await accepts({ authority: await issueAuthority({ by: narrow }) }, { roots: [narrow.der] });
});

async function below(ca: Issued): Promise<Partial<Parts>> {
  const leaf = await issueAuthority({ by: ca });
  return { authority: leaf, certificates: [ca.der, leaf.der] };
}

test("a chain is refused for names that its root excludes, and for algorithms and keys that are not supported", async () => {
  const excluded = derSequence(derSet(derSequence(derOid("2.5.4.3"), derText("Time"))));
  const constraints = extension("2.5.29.30", true, derSequence(derContext(1, derSequence(derContext(4, excluded)))));
  const constrained = await issue({ subject: "CN=Narrow", ca: {}, extensions: [constraints] });
  await refuses(
    "name_constraints",
    { authority: await issueAuthority({ by: constrained }) },
    { roots: [constrained.der] },
  );
  const withSha224 = Buffer.from(authority.der)
    .toString("hex")
    .replaceAll("06082a8648ce3d040302", "06082a8648ce3d040301");
  const unknown = { ...authority, der: Uint8Array.fromHex(withSha224) };
  await refuses("unsupported_algorithm", { authority: unknown });
  const rsa = { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256" };
  const number = (...bytes: readonly number[]) => Uint8Array.from(bytes).toBase64({ alphabet: "base64url" });
  const modulus = (length: number) => number(...new Array<number>(length).fill(0xff));
  for (const [slowKey, found] of [
    [{ e: number(1, 0, 1), n: modulus(1125) }, /has 9000 bits/],
    [{ e: number(2, 0, 0, 0, 1), n: modulus(256) }, /an exponent of 34 bits/],
  ] as const) {
    const publicKey = await crypto.subtle.importKey("jwk", { kty: "RSA", ...slowKey }, rsa, true, ["verify"]);
    const slow = await issue({ subject: "CN=Root", ca: {}, keys: { ...root.keys, publicKey } });
    await refuses("unsupported_algorithm", {}, { roots: [slow.der] });
    const token = await makeToken({ authority });
    await assert.rejects(checkTimeStamp({ token, imprint, roots: [slow.der] }), { message: found });
  }
});

test("certificates come in any order, with or without the root, and with other paths to other roots", async () => {
  const between = await issue({ subject: "CN=Between", by: root, ca: {} });
  const leaf = await issueAuthority({ by: between });
  for (const certificates of [
    [leaf, between],
    [between, leaf],
    [root, between, leaf],
  ])
    await accepts({ authority: leaf, certificates: certificates.map(({ der }) => der) });
  const newRoot = await issue({ subject: "CN=New", ca: {} });
  const cross = await issue({ subject: "CN=Between", keys: between.keys, by: newRoot, ca: {} });
  const certificates = [leaf.der, between.der, cross.der, root.der, newRoot.der];
  // openssl is not asked, since it tries only one path.
  for (const trusted of [root, newRoot])
    await accepts({ authority: leaf, certificates }, { roots: [trusted.der], askOpenssl: false });
});

test("a certificate with no chain to a root is refused, even if it is not needed", async () => {
  const stranger = await issue({ subject: "CN=Stranger", ca: {} });
  const adrift = await issue({ subject: "CN=Adrift", by: stranger });
  const certificates = [authority.der, adrift.der];
  await refuses("stray_certificate", { certificates }, { askOpenssl: false });
  await accepts({ certificates }, { roots: [root.der, stranger.der] });
  await accepts({ certificates: [...certificates, stranger.der] });
});

test("an authority's own root is enough for a token with cross-certificates", async () => {
  const oldest = await issue({ subject: "CN=Oldest", ca: {} });
  const older = await issue({ subject: "CN=Older", by: oldest, ca: {} });
  const own = await issue({ subject: "CN=Own", ca: {} });
  const cross = await issue({ subject: "CN=Own", keys: own.keys, by: older, ca: {} });
  const leaf = await issueAuthority({ by: own });
  const tokenWith = (...others: Uint8Array[]) => ({ authority: leaf, certificates: [leaf.der, ...others] });
  await accepts(tokenWith(cross.der), { roots: [own.der] });
  await accepts(tokenWith(older.der, cross.der), { roots: [own.der] });
  await accepts(tokenWith(cross.der), { roots: [older.der], askOpenssl: false });
  await refuses("untrusted_root", tokenWith(cross.der));

  const otherKey = await issue({ subject: "CN=Own", by: older, ca: {} });
  const otherName = await issue({ subject: "CN=Other", keys: own.keys, by: older, ca: {} });
  const falseIssuer = await issue({ subject: "CN=Older", by: oldest, ca: {} });
  for (const others of [[otherKey.der], [otherName.der], [cross.der, falseIssuer.der]])
    await refuses("stray_certificate", tokenWith(...others), { roots: [own.der], askOpenssl: false });
});

test("a token with many CAs that all issued each other is refused quickly", async () => {
  const keys = root.keys;
  const ring = await Promise.all(Array.from({ length: 15 }, () => issue({ subject: "CN=Ring", keys, ca: {} })));
  const [first] = ring;
  const leaf = await issueAuthority({ by: first as Issued });
  const started = performance.now();
  await refuses("path_length", { authority: leaf, certificates: [leaf, ...ring].map(({ der }) => der) });
  assert.ok(performance.now() - started < 60_000); // trying every order of them would take years
});

test("the signer's certificate must be included, and may be named by its key", async () => {
  await refuses("signer", { certificates: [other.der] });
  await refuses("signer", { certificates: [] });
  const keyId = new Uint8Array(parseSubjectKeyId(authority.der));
  await accepts({ signerVersion: 3, signerId: derElement(0x80, keyId) }, { askOpenssl: false }); // openssl's PKCS #7 code does not support this
  await refuses("signer", { signerVersion: 3, signerId: derElement(0x80, keyId.toReversed()) });
  await refuses("malformed", { signerVersion: 1, signerId: derElement(0x80, keyId) });
  await refuses("malformed", { signerVersion: 3 }, { askOpenssl: false });
});

/** In the certificates of these tests, the subject key identifier follows its object identifier and the bytes 04 14. */
function parseSubjectKeyId(der: Uint8Array): Uint8Array {
  const at = Buffer.from(der).indexOf(Buffer.from("0603551d0e04160414", "hex"));
  assert.ok(at > 0);
  return der.slice(at + 9, at + 29);
}

test("there is exactly one signer", async () => {
  await refuses("malformed", { signers: () => [] });
  await refuses("malformed", { signers: (signer) => [signer, signer] });
});

test("SHA-1 is refused wherever security depends on it", async () => {
  const sha1 = derSequence(derOid("1.3.14.3.2.26"), derElement(0x05));
  await refuses("weak_algorithm", { imprint: sha1Imprint });
  await refuses("weak_algorithm", { digestAlgorithm: sha1 });
  await refuses(
    "weak_algorithm",
    { signatureAlgorithm: derSequence(derOid("1.2.840.10045.4.1")) },
    { askOpenssl: false },
  );
  const v2 = derSequence(sha1, derOctets(digestOf("SHA-1", authority.der)));
  const attributes = { [attributeType.signingCertificateV2]: signingCertificate(v2) };
  await refuses("weak_algorithm", { attributes }, { askOpenssl: false });
  const old = await issue({ subject: "CN=Old", kind: "P-256 with SHA-1", ca: {} });
  await refuses(
    "weak_algorithm",
    { authority: await issueAuthority({ by: old }) },
    { roots: [old.der], askOpenssl: false },
  );
});

test("unknown digests and signature algorithms are refused, and so are mismatched ones", async () => {
  await refuses("unsupported_algorithm", { digestAlgorithm: derSequence(derOid("1.2.3")) });
  const unknownImprint = derSequence(derSequence(derOid("1.2.3")), derOctets(imprint.digest));
  await refuses("unsupported_algorithm", { imprint: unknownImprint }, { askOpenssl: false });
  await refuses("unsupported_algorithm", { signatureAlgorithm: derSequence(derOid("1.2.3")) }, { askOpenssl: false });
  const ecdsaWithSha384 = derSequence(derOid("1.2.840.10045.4.3.3"));
  await refuses("unsupported_algorithm", { signatureAlgorithm: ecdsaWithSha384 }, { askOpenssl: false });
  const edwards = await issueAuthority({ by: root, kind: "Ed25519" });
  await refuses("unsupported_algorithm", { authority: edwards }, { askOpenssl: false });
});

test("authorities sign with ECDSA and RSA of every usual kind", async () => {
  for (const kind of ["P-384", "P-521"] as const) {
    const certified = await issueAuthority({ by: root, kind });
    for (const digest of ["SHA-256", "SHA-384", "SHA-512"] as const) await accepts({ authority: certified, digest });
  }
  const certified = await issueAuthority({ by: root, kind: "RSA 2048" });
  await accepts({ authority: certified });
  await accepts({ authority: certified, signatureAlgorithm: rsaPkcs1.unnamed });
  await refuses(
    "unsupported_algorithm",
    { authority: certified, signatureAlgorithm: rsaPkcs1["SHA-512"] },
    { askOpenssl: false },
  );
  const pss = await issueAuthority({ by: root, kind: "RSA-PSS with SHA-256" });
  const issuedWithPss = await issue({ subject: "CN=A", kind: "RSA-PSS with SHA-256", ca: {} });
  const { signatureAlgorithm } = parseCertificate(issuedWithPss.der).raw;
  await accepts({ authority: pss, signatureAlgorithm }, { askOpenssl: false });
  const small = await issueAuthority({ by: root, kind: "RSA 1024" });
  await refuses("weak_algorithm", { authority: small }, { askOpenssl: false });
});

test("the signature must be the authority's own, over attributes that name this content", async () => {
  const { contentType, messageDigest } = attributeType;
  await refuses("bad_signature", { authority: { ...authority, keys: other.keys } });
  for (const value of [null, derOctets(new Uint8Array(32)), derOctets(new Uint8Array()), derOid("1.2.3")])
    await refuses("message_digest", { attributes: { [messageDigest]: value } });
  for (const value of [null, derOid("1.2.840.113549.1.7.1")])
    await refuses("message_digest", { attributes: { [contentType]: value } }, { askOpenssl: false });
  await refuses("malformed", { attributes: { [contentType]: derInteger(1) } }, { askOpenssl: false });
  await refuses("malformed", { infoType: "1.2.840.113549.1.7.1" });
});

test("signed attributes are a sorted set without repetitions, each with one value; others may be there", async () => {
  const signingTime = { "1.2.840.113549.1.9.5": derElement(0x17, encodeUtf8("260601120000Z")) };
  await accepts({ attributes: signingTime });
  await refuses("malformed", { arrange: (attributes) => derSorted(attributes).toReversed() }, { askOpenssl: false });
  await refuses("malformed", { arrange: (attributes) => twice(derSorted(attributes)) }, { askOpenssl: false });
  const again = derSequence(derOid(attributeType.messageDigest), derSet(derOctets(new Uint8Array(32))));
  await refuses("malformed", { arrange: (made) => derSorted([again, ...made]) }, { askOpenssl: false });
  const values = [derOctets(new Uint8Array(32)), derOctets(new Uint8Array(32).fill(1))];
  const two = derSequence(derOid(attributeType.messageDigest), derSet(...values));
  const arrange = (attributes: readonly Uint8Array[]) =>
    derSorted([two, ...attributes.filter((one) => one[4] !== 9 || one[12] !== 4)]);
  await refuses("malformed", { attributes: { [attributeType.messageDigest]: null }, arrange }, { askOpenssl: false });
});

const derSorted = (elements: readonly Uint8Array[]): Uint8Array[] => elements.toSorted(Buffer.compare);
const twice = ([first, ...rest]: readonly Uint8Array[]): Uint8Array[] =>
  first === undefined ? [] : [first, first, ...rest];

test("unsigned parts that no check needs are ignored", async () => {
  await accepts({ unsigned: derContext(1, derSequence(derOid("1.2.3"), derSet(derInteger(1)))) });
  await accepts({ revocation: derContext(1) });
  await accepts({ version: 1 });
  await refuses("malformed", { version: 2 }, { askOpenssl: false });
  await refuses("malformed", { digestAlgorithms: encodeDigestAlgorithm("SHA-512") }, { askOpenssl: false });
  const certificates = [authority.der, ...Array.from({ length: 16 }, () => root.der)];
  await accepts({ certificates: certificates.slice(1).with(0, authority.der) });
  await refuses("malformed", { certificates }, { askOpenssl: false });
});

test("a time stamp of another version or with an unknown critical extension is refused", async () => {
  await refuses("malformed", { infoVersion: 2 });
  await accepts({ infoRest: [infoExtension(false)] }, { askOpenssl: false });
  await refuses("critical_extension", { infoRest: [infoExtension(true)] }, { askOpenssl: false });
  const extensions = [purposes(true, purpose.timeStamping), extension("1.2.3.4", true, Uint8Array.of(5, 0))];
  await refuses("critical_extension", { authority: await issueAuthority({ by: root, extensions }) });
});

test("trailing data in a signed attribute is refused", async () => {
  const more = derInteger(1);
  const hash = derOctets(imprint.digest);
  const name = derElement(0xa4, parseCertificate(authority.der).raw.issuer);
  const serial = derInteger(Uint8Array.fromHex(parseCertificate(authority.der).serialNumber));
  const good = derOctets(digestOf("SHA-256", authority.der));
  const id = (...parts: readonly Uint8Array[]) => signingCertificate(derSequence(good, ...parts));
  const crowdedName = derElement(0xa4, parseCertificate(authority.der).raw.issuer, more);
  const crowded = [
    derSequence(derSequence(certificateId(authority.der)), more),
    id(derSequence(derSequence(name), serial), more),
    id(derSequence(derSequence(crowdedName), serial)),
    id(derSequence(derSequence(name, name), serial)),
    id(derSequence(derSequence(name), serial, more)),
  ];
  await accepts({ attributes: { [attributeType.signingCertificateV2]: id(derSequence(derSequence(name), serial)) } });
  for (const value of crowded)
    await refuses("malformed", { attributes: { [attributeType.signingCertificateV2]: value } }, { askOpenssl: false });
  const attribute = derSequence(derOid("1.2.3"), derSet(hash), more);
  await refuses("malformed", { arrange: (made) => derSorted([...made, attribute]) }, { askOpenssl: false });
});

test("the ordering field is accepted whether it is true or false", async () => {
  await accepts({ infoRest: [Uint8Array.of(1, 1, 0xff)] });
  await accepts({ infoRest: [Uint8Array.of(1, 1, 0)] });
});

test("trailing data in a part of the time stamp is refused", async () => {
  const more = derInteger(1);
  const algorithm = derSequence(derOid("2.16.840.1.101.3.4.2.1"));
  const name = derElement(0x82, encodeUtf8("time.example"));
  const crowded: readonly Partial<Parts>[] = [
    { afterInfo: more },
    { infoRest: [derElement(0x85)] },
    { imprint: derSequence(algorithm, derOctets(imprint.digest), more) },
    { infoRest: [derSequence(more, more)] },
    { infoRest: [derContext(0, name, name)] },
    { infoRest: [derContext(1, derSequence(derOid("1.2.3"), derOctets(new Uint8Array()), more))] },
  ];
  for (const parts of crowded) await refuses("malformed", parts, { askOpenssl: false });
});

test("the name that an authority gives itself must be one of its certificate's", async () => {
  const names = (value: Uint8Array) => ({ infoRest: [derContext(0, value)] });
  const common = (text: Uint8Array) => derElement(0xa4, derSequence(derSet(derSequence(derOid("2.5.4.3"), text))));
  await accepts(names(common(derElement(0x0c, encodeUtf8("Time")))));
  await accepts(names(common(derElement(0x13, encodeUtf8("Time")))));
  await refuses("authority_name", names(common(derElement(0x0c, encodeUtf8("Tide")))), { askOpenssl: false });
  await refuses("authority_name", names(derElement(0x82, encodeUtf8("time.example"))), { askOpenssl: false });
  const crowded = derElement(0xa4, common(derElement(0x0c, encodeUtf8("Time"))).subarray(2), derInteger(1));
  await refuses("malformed", names(crowded), { askOpenssl: false });
  const named = await issueAuthority({ by: root, names: [{ type: "dns", value: "time.example" }] });
  await accepts({ authority: named, ...names(derElement(0x82, encodeUtf8("time.example"))) });
  await refuses(
    "authority_name",
    { authority: named, ...names(derElement(0x82, encodeUtf8("tide.example"))) },
    { askOpenssl: false },
  );
});

test("changing, removing or inserting any byte of a token, or truncating it, is detected", async () => {
  const between = await issue({ subject: "CN=Between", by: root, ca: {} });
  const leaf = await issueAuthority({ by: between });
  // The verifier's own root is not needed in the token, so a change to that copy could go unnoticed.
  const certificates = [leaf.der, between.der];
  const token = await makeToken({
    authority: leaf,
    certificates,
    infoRest: [derSequence(derInteger(1)), derInteger(77)],
  });
  const check = (bytes: Uint8Array) => checkTimeStamp({ token: bytes, imprint, roots: [root.der] });
  await check(token);
  const refused = async (bytes: Uint8Array, what: string) => {
    await assert.rejects(check(bytes), (error) => isAttestryError(error) && /TIME_STAMP/.test(error.code), what);
  };
  for (const i of positions(token.length)) {
    const byte = token[i] ?? 0;
    for (const changed of [byte ^ 1, byte ^ 0x80, (byte * 5 + i) & 0xff].filter((value) => value !== byte))
      await refused(token.with(i, changed), `byte ${i} to ${changed}`);
  }
  const offset = fc.nat(token.length - 1);
  const insertion = fc.property(offset, fc.uint8Array({ minLength: 1, maxLength: 4 }), async (at, bytes) =>
    refused(concatBytes(token.subarray(0, at), bytes, token.subarray(at)), `${bytes} at ${at}`),
  );
  const deletion = fc.property(offset, fc.nat(4), async (at, length) =>
    refused(concatBytes(token.subarray(0, at), token.subarray(at + length + 1)), `${length + 1} gone at ${at}`),
  );
  const cut = fc.property(offset, async (at) => refused(token.subarray(0, at), `cut at ${at}`));
  await fc.assert(insertion, { numRuns: runs(300) });
  await fc.assert(deletion, { numRuns: runs(300) });
  await fc.assert(cut, { numRuns: runs(300) });
  await refused(concatBytes(token, Uint8Array.of(0)), "a byte after the end");
});

test("an extra element in any part of a token is refused", async () => {
  const token = await makeToken({
    authority,
    infoRest: [derSequence(derInteger(1)), derInteger(77), infoExtension(false)],
  });
  let count = 0;
  for (const crowded of withOneMore(token)) {
    const checking = checkTimeStamp({ token: crowded, imprint, roots: [root.der] });
    await assert.rejects(checking, isAttestryError, Buffer.from(crowded).toString("hex"));
    count++;
  }
  assert.ok(count > 40, `${count}`);
});

/** For each constructed element at any depth, yields a copy of the input with a NULL appended to that element. */
function* withOneMore(elements: Uint8Array): Generator<Uint8Array> {
  const reader = new DerReader(elements);
  for (let start = 0; !reader.atEnd;) {
    const { tag, value, whole } = reader.element();
    const [before, behind] = [elements.subarray(0, start), elements.subarray(start + whole.length)];
    start += whole.length;
    if ((tag & 0x20) === 0) continue;
    yield concatBytes(before, derElement(tag, value, derNull), behind);
    for (const inside of withOneMore(value)) yield concatBytes(before, derElement(tag, inside), behind);
  }
}

test("bytes that are not a token, and malformed roots, are each refused with their own code", async () => {
  const law = fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
    assert.throws(
      () => parseTimeStampToken(bytes),
      (error) => isFault(error, "malformed"),
    );
  });
  await fc.assert(law, { numRuns: runs(500) });
  await accepts({ infoRest: [derInteger(new Uint8Array(60_000).fill(1))] }, { askOpenssl: false });
  await refuses("malformed", { infoRest: [derInteger(new Uint8Array(65_000).fill(1))] }, { askOpenssl: false });
  const token = await makeToken({ authority });
  const checking = checkTimeStamp({ token, imprint, roots: [Uint8Array.of(1)] });
  await assert.rejects(checking, (error) => isAttestryError(error) && error.code === "MALFORMED_CERTIFICATE");
});

test("an RSA authority's token is reported as unsupported without WebCrypto", async (t) => {
  const token = await makeToken({ authority: await issueAuthority({ by: root, kind: "RSA 2048" }) });
  disableWebCrypto(t);
  await assertUnsupported(checkTimeStamp({ token, imprint, roots: [root.der] }), /authority's key/);
});
