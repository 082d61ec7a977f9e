import assert from "node:assert/strict";
import { globSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { clerk, deed, nameOf, openOffice, stranger, time } from "../test-kit/content-vectors/office.ts";
import {
  type Addition,
  addToHeader,
  addUnsigned,
  type Outcome,
  type Sample,
  signAgain,
} from "../test-kit/later-formats/addition.ts";
import * as proofs from "../test-kit/later-formats/proof-samples.ts";
import { extractSample } from "../test-kit/later-formats/register-samples.ts";
import { formatsByIdentifier, samples } from "../test-kit/later-formats/samples.ts";
import { contentOf } from "./client/judge/read-content.ts";
import { type JudgeResult, judgeContent } from "./client/judging.ts";
import type { CborMap } from "./cose/cbor.ts";
import { encodeSign1, parseSign1 } from "./cose/sign1.ts";
import {
  encodeUtf8,
  leafHash,
  parseProofFile,
  parseStatement,
  parseTrustFile,
  type Report,
  sha256,
  signStatement,
  type Verdict,
  verify,
  withTreeEvidence,
} from "./index.ts";
import { headerLabels } from "./statement/header-labels.ts";
import { type SignedFormat, signedFormats } from "./unknown-feature.ts";
import { needsNewerVerifier } from "./verify/run-check.ts";

const specificationFolder = join(import.meta.dirname, "../../../docs/format");
const specification = readFileSync(join(specificationFolder, "versions.md"), "utf8");
/** By each format's name: whether a reader skips an addition that is not marked as critical. */
const skipsByFormat = new Map(
  [...specification.matchAll(/^\| \[([^\]]+)\]\S+ \| (yes|no) \|/gm)].map(([, name, skips]) => [name, skips === "yes"]),
);

function judge({ content, trust, ...rest }: Sample): Promise<JudgeResult> {
  const file = content && { name: "document", digest: sha256(content), content: contentOf(content) };
  return judgeContent(
    { ...file, ...rest },
    { trust: parseTrustFile(JSON.stringify(trust)), pins: { list: () => [], add() {} }, now: time + 60 },
  );
}

function tooNewFormats(report: Report | undefined): unknown[] {
  return (report?.checks ?? []).filter(needsNewerVerifier).map(({ facts }) => facts?.["format"]);
}

test("the specification lists the same formats as the code, and says of each of its pages how it may change", () => {
  assert.deepEqual([...skipsByFormat.keys()], signedFormats);
  const pages = readdirSync(specificationFolder).filter((page) => page !== "versions.md");
  assert.deepEqual(
    pages.filter((page) => !specification.includes(`](${page}`)),
    [],
  );
});

test("each content type and JSON format in the source belongs to a format with a sample, or says why not", () => {
  const identifiers = globSync(join(import.meta.dirname, "**/*.ts"))
    .filter((path) => !path.endsWith(".test.ts"))
    .flatMap(
      (path) =>
        readFileSync(path, "utf8").match(/(?<=")(\w+\/vnd\.attestry[^"]*[a-z]|attestry-[a-z-]+\/\d+)(?=")/g) ?? [],
    );
  assert.ok(identifiers.includes("attestry-row/1"));
  assert.deepEqual(
    identifiers.filter((identifier) => !(identifier in formatsByIdentifier)),
    [],
    "Add the format to docs/format/versions.md and to test-kit/later-formats/samples.ts.",
  );
});

for (const format of signedFormats) {
  const usualVerdict: Verdict = format === "later statement" ? "revoked" : "verified";
  // The trust file asks for no hardware evidence, so the verdict does not need that check.
  const tooNewVerdict: Verdict = format === "hardware evidence" ? "verified" : "incomplete";
  const judgeWith = async (signed: Addition, shown = signed): Promise<Outcome> => {
    const sample = await samples[format]({ signed, shown });
    if ("verdict" in sample) return sample;
    const { verdict, report } = await judge(sample);
    return { verdict, summary: report?.summary ?? "", tooNewFormats: tooNewFormats(report) };
  };

  test(`${format}: a genuine addition is skipped or asks for a newer verifier, as specified`, async () => {
    for (const addition of ["none", "plain", "critical"] as const) {
      const { verdict, summary, tooNewFormats: formats } = await judgeWith(addition);
      const isTooNew = addition === "critical" || (addition === "plain" && !skipsByFormat.get(format));
      const expected: [Verdict, SignedFormat[]] = isTooNew ? [tooNewVerdict, [format]] : [usualVerdict, []];
      assert.deepEqual([verdict, formats], expected, `${addition}: ${summary}`);
      if (verdict === "incomplete") assert.match(summary, /Get a newer verifier/);
    }
  });

  test(`${format}: an addition that nobody signed is a forgery`, async () => {
    for (const addition of ["plain", "critical"] as const)
      assert.match((await judgeWith("none", addition)).verdict, /^(invalid|altered)$/, addition);
  });
}

const digest = sha256(deed);
const otherDigest = sha256(encodeUtf8("another file"));
const withCritical = (header: CborMap): CborMap => addToHeader(header, "critical");

test("a statement that is too new is still altered with another file, and revoked by a known revocation", async () => {
  const office = openOffice();
  const { trust } = office.log;
  const proof = await proofs.notarizeChanged(office, withCritical);
  assert.equal((await verify({ proof, digest: otherDigest, trust })).verdict, "altered");
  const later = [await office.withdraw({ index: 0, statement: parseProofFile(proof).statement }, "revokes")];
  assert.equal((await verify({ proof, digest, trust, later })).verdict, "revoked");
});

test("a later form of any claim in a statement is too new", async () => {
  const { relation, extract, redaction, recipe, after, recording, frames, mapRoot } = headerLabels;
  for (const label of [relation, extract, redaction, recipe, after, recording, frames, mapRoot]) {
    const { proof, trust } = await proofs.withUnreadableHeader(
      label,
      Array.from({ length: 12 }, () => 1),
    );
    const report = await verify({ proof, digest, trust });
    assert.deepEqual([report.verdict, tooNewFormats(report).length], ["incomplete", 1], label);
  }
});

test("a forger gains nothing by removing the key and the receipt from a statement with an addition", async () => {
  const office = openOffice();
  const proof = addUnsigned((await office.register(deed)).statement.entry, "critical");
  assert.equal((await verify({ proof, digest, trust: office.log.trust })).verdict, "invalid");
});

test("a forged step is found beside a rule file that is too new", async () => {
  const sample = await extractSample({
    rules: { signed: "plain", shown: "plain" },
    step: { signed: "none", shown: "plain" },
  });
  assert.equal((await judge(sample)).verdict, "invalid");
});

test("a later statement of an unknown kind, or that cannot be read, forbids verified, unless a stranger made it", async () => {
  const office = openOffice();
  const entry = await office.register(deed);
  const suspends = (header: CborMap): CborMap =>
    header.set(headerLabels.relation, ["suspends", leafHash(entry.statement.entry), "in dispute"]);
  const suspension = await proofs.notarizeChanged(office, suspends);
  const byStranger = await proofs.notarizeChanged(office, suspends, {}, stranger);
  const revocation = await office.withdraw(entry, "revokes");
  const proof = await office.prove(entry);
  const check = async (...later: Uint8Array[]) => {
    const report = await verify({ proof, digest, trust: office.log.trust, later, askedForLater: "the notary" });
    return [report.verdict, ...tooNewFormats(report)];
  };
  assert.deepEqual(await check(suspension), ["incomplete", "later statement"]);
  assert.deepEqual(await check(proofs.withHeader(revocation, "attestry/later-idea", 1)), [
    "incomplete",
    "later statement",
  ]);
  assert.deepEqual(await check(suspension, revocation), ["revoked", "later statement"]);
  assert.deepEqual(await check(byStranger), ["verified"]);
});

test("a later statement that is too new keeps an earlier status proof from showing that the entry is current", async () => {
  const office = openOffice();
  const entry = await office.register(deed);
  const status = await office.status(entry);
  const later = [await proofs.notarizeChanged(office, withCritical)];
  const options = { proof: await office.prove(entry), digest, trust: office.log.trust, status, now: time };
  assert.equal((await verify(options)).currentAsOf, time);
  assert.equal((await verify({ ...options, later })).currentAsOf, undefined);
});

test("a statement that cannot be read is too new only with its receipt, also as a later statement", async () => {
  const office = openOffice();
  const entry = await office.register(deed);
  const { proof, forged, trust } = await proofs.withUnreadableHeader(headerLabels.alg, -48);
  const verdictOf = async (bytes: Uint8Array) => (await verify({ proof: bytes, digest, trust })).verdict;
  assert.equal(await verdictOf(await office.prove(entry, { later: [proof] })), "incomplete");
  assert.equal(await verdictOf(await office.prove(entry, { later: [forged] })), "invalid");
  assert.equal(await verdictOf(encodeSign1({ ...parseSign1(proof), unprotected: new Map() })), "invalid");
});

test("a receipt of an unknown kind is skipped beside a known one, and is too new alone", async () => {
  const office = openOffice();
  const proof = await office.notarize(deed);
  const [known = new Uint8Array()] = parseProofFile(proof).receipts.map((receipt) => withTreeEvidence(receipt, {}));
  const check = async (...receipts: Uint8Array[]) => {
    const report = await verify({
      proof: proofs.withHeader(proof, headerLabels.receipts, receipts),
      digest,
      trust: office.log.trust,
    });
    return [report.verdict, ...tooNewFormats(report)];
  };
  for (const label of [headerLabels.vds, headerLabels.alg]) {
    const later = await signAgain(known, office.log.receiptSigner, (header) => header.set(label, 99));
    assert.deepEqual(await check(later, known), ["verified"]);
    assert.deepEqual(await check(later), ["incomplete", "receipt"]);
  }
});

test("a statement with a later algorithm is too new if the log signed it, and invalid otherwise", async () => {
  const { proof, forged, trust } = await proofs.withUnreadableHeader(headerLabels.alg, -48);
  const report = await verify({ proof, digest, trust });
  assert.deepEqual([report.verdict, tooNewFormats(report)], ["incomplete", ["statement"]]);
  assert.equal((await verify({ proof, digest: otherDigest, trust })).verdict, "altered");
  assert.equal((await verify({ proof, digest, trust: { ...trust, logs: [] } })).verdict, "untrusted");
  assert.equal((await verify({ proof: forged, digest, trust })).verdict, "invalid");
});

test("admission still refuses a statement that is too new", async () => {
  const statement = await signStatement({ issuer: nameOf(clerk), subject: "deed", issuedAt: time, digest }, clerk);
  const tooNew = await signAgain(statement, clerk, withCritical);
  assert.throws(() => parseStatement(tooNew), { code: "MALFORMED_STATEMENT" });
});

test("a trust file of a later version asks for a newer verifier, and a misspelt member is still refused", () => {
  assert.deepEqual(parseTrustFile('{"version": 1}'), parseTrustFile("{}"));
  assert.throws(() => parseTrustFile('{"version": 2, "idea": 1}'), {
    code: "UNSUPPORTED_FORMAT",
    message: /newer verifier/,
  });
  assert.throws(() => parseTrustFile('{"version": 1, "idea": 1}'), { code: "MALFORMED_TRUST_FILE" });
});

const laterNotary = join(import.meta.dirname, "../test-kit/later-notary");

test("the extract of a notary with one more rule is incomplete", async () => {
  const content = new Uint8Array(readFileSync(join(laterNotary, "extract.pdf")));
  const trust = JSON.parse(readFileSync(join(laterNotary, "trust.json"), "utf8"));
  const { verdict, report } = await judge({ content, trust });
  assert.deepEqual([verdict, tooNewFormats(report)], ["incomplete", ["rule file"]]);
});
