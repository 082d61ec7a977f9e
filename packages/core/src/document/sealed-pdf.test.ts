import assert from "node:assert/strict";
import { test } from "node:test";
import { testLog, testSigner } from "../../test-kit/log.ts";
import { testPdf } from "../../test-kit/pdf.ts";
import { positions } from "../../test-kit/runs.ts";
import { concatBytes, encodeUtf8 } from "../bytes.ts";
import { type JudgeResult, judgePdf } from "../client/judging.ts";
import { sha256 } from "../crypto/index.ts";
import { signStatement } from "../statement/statement.ts";
import { latin1TextAt } from "./pdf-search.ts";
import { parseTrailer } from "./pdf-trailer.ts";
import { encodeSealUpdate } from "./seal-update.ts";
import { checkSealable, openSealedPdf, sealPdf } from "./sealed-pdf.ts";

const log = testLog("log.example.gov/1", 1_780_000_000);
const issuer = testSigner();

async function proofOf(pdf: Uint8Array): Promise<Uint8Array> {
  const claims = { issuer: "https://clerk.example.gov", subject: "4711", issuedAt: 1_779_999_999, digest: sha256(pdf) };
  return log.proof(log.append(await signStatement(claims, issuer)));
}

function judgeOffline(file: Uint8Array, proof?: Uint8Array): Promise<JudgeResult> {
  const context = { trust: log.trust, pins: { list: () => [], add() {} } };
  return judgePdf({ digest: sha256(file), proof }, context, async (use) => use(file));
}

const append = (pdf: Uint8Array, text: string): Uint8Array => concatBytes(pdf, encodeUtf8(text));
const kinds = [testPdf("Price: 250,000"), testPdf("Price: 250,000", { isStream: true })];

test("a seal has exactly the bytes that its format prescribes", () => {
  const trailer = "/Info<</T(a\\)(b>>)c)/N/x>> %c\n/ID[<aa><bb>]/XRefStm 9/Prev 1";
  const kept = "<<\n/Root 1 0 R\n/Info<</T(a\\)(b>>)c)/N/x>>\n/ID[<aa><bb>]\n";
  const lines = `%${"ab".repeat(100)}\n%ab\n%Attestry-Seal 1 700 101\nstartxref\n701\n%%EOF\n`;
  const updates = [false, true].map((isStream) => {
    const parsed = parseTrailer(testPdf("x", { isStream, trailer }));
    assert.ok(parsed);
    return Buffer.from(encodeSealUpdate(700, parsed, new Uint8Array(101).fill(0xab))).toString("latin1");
  });
  const previous = /startxref\n(\d+)/.exec(latin1TextAt(testPdf("x"), 0, 1000))?.[1];
  assert.deepEqual(updates, [
    `\nxref\n0 1\n0000000000 65535 f \ntrailer\n${kept}/Size 6\n/Prev ${previous}\n>>\n${lines}`,
    `\n7 0 obj\n${kept}/Size 8\n/Prev ${previous}\n/Type /XRef\n/Index [7 1]\n/W [1 4 2]\n/Length 7\n>>\n` +
      `stream\n\x01\0\0\x02\xbd\0\0\nendstream\nendobj\n${lines}`,
  ]);
});

test("a sealed PDF begins with its original, and verifies alone or beside the original's proof", async () => {
  for (const pdf of kinds) {
    const proof = await proofOf(pdf);
    const sealed = sealPdf(pdf, proof);
    assert.deepEqual(openSealedPdf(sealed), { original: pdf, proof });
    const alone = await judgeOffline(sealed);
    assert.deepEqual([alone.outcome, alone.isProofInside], ["verified", true]);
    assert.equal((await judgeOffline(sealed, proof)).outcome, "verified");
    assert.equal((await judgeOffline(sealed, await proofOf(testPdf("another")))).outcome, "altered");
    assert.throws(() => sealPdf(testPdf("another"), proof), { code: "VERIFY_DIGEST" });
  }
});

test("no changed or missing byte of a sealed PDF verifies", async () => {
  for (const pdf of kinds) {
    const sealed = sealPdf(pdf, await proofOf(pdf));
    // Changes every byte of the PDF syntax, but only a sample of the proof's bytes, which another test covers.
    const syntax = [...sealed.keys()].filter((at) => at < pdf.length + 160 || at >= sealed.length - 50);
    const sample = positions(sealed.length).filter((_, at) => at % 50 === 0);
    for (const at of [...positions(syntax.length).map((one) => syntax[one] ?? 0), ...sample]) {
      const changed = sealed.with(at, (sealed[at] ?? 0) ^ 1);
      assert.notEqual((await judgeOffline(changed)).outcome, "verified", `byte ${at}`);
      const shorter = concatBytes(sealed.subarray(0, at), sealed.subarray(at + 1));
      assert.notEqual((await judgeOffline(shorter)).outcome, "verified", `without byte ${at}`);
    }
  }
});

test("appended bytes never verify, and the registered revision is named", async () => {
  for (const pdf of kinds) {
    const proof = await proofOf(pdf);
    const sealed = sealPdf(pdf, proof);
    const update = "4 0 obj\n<</Length 0>>\nstream\n\nendstream\nendobj\n";
    const seal = latin1TextAt(sealed, sealed.length - 80, sealed.length);
    for (const [file, side, revisionLength] of [
      [append(sealed, "\n"), undefined, sealed.length],
      [append(sealed, `${update}startxref\n0\n%%EOF\n`), undefined, sealed.length],
      [append(sealed, update), proof, sealed.length],
      [append(pdf, update), proof, pdf.length],
      // The update is hidden before the seal, or before a copy of its last lines.
      [concatBytes(append(pdf, update), sealed.subarray(pdf.length)), undefined, pdf.length],
      [concatBytes(append(sealed, update), sealed.subarray(pdf.length)), undefined, pdf.length],
    ] as const) {
      const answer = await judgeOffline(file, side);
      assert.deepEqual([answer.outcome, answer.revisionLength], ["altered", revisionLength]);
      assert.equal(openSealedPdf(file), undefined);
    }
    assert.equal((await judgeOffline(append(sealed, update + seal))).outcome, "invalid");
  }
});

test("a file that cannot be sealed safely is refused with the reason", () => {
  const [pdf = new Uint8Array()] = kinds;
  const signed = (more: string): Uint8Array => testPdf("x", { object: `<</Type/Sig/ByteRange[0 1 2 3]${more}>>` });
  const edited = (from: RegExp, to: string): Uint8Array =>
    encodeUtf8(latin1TextAt(pdf, 0, pdf.length).replace(from, to));
  const huge = new Uint8Array(500 * 1024 * 1024 + 1); // the buffer's untouched pages take no memory
  huge.set(pdf);
  for (const [reason, file] of [
    ["too_large", huge],
    ["not_pdf", new Uint8Array()],
    ["not_pdf", concatBytes(new Uint8Array(1024), pdf)],
    ["damaged", pdf.subarray(0, -20)],
    ["damaged", append(pdf, "7 0 obj")],
    ["damaged", edited(/startxref\n\d+/, "startxref\n9")],
    ["damaged", edited(/startxref\n\d+/, "startxref\n99999")],
    ["damaged", edited(/\/Root 1 0 R/, "")],
    ["damaged", testPdf("x", { trailer: "/Info(never ends" })],
    ["damaged", testPdf("x", { trailer: "/Pr#65v 9" })],
    ["certified", signed("/Reference[<</TransformMethod/DocMDP>>]")],
    ["certified", signed("/Reference [9 0 R]")],
    ["certified", signed("/Reference[<</TransformMethod/FieldMDP/TransformParams<</P 1>>>>]")],
  ] as const)
    assert.throws(() => checkSealable(file), { code: "USAGE_FILE", data: { reason } });
  for (const file of [signed(""), append(pdf, "\0\0\r\n"), testPdf("/DocMDP")]) checkSealable(file);
});

test("bytes before the header or after the end are kept, and are covered by the seal", async () => {
  for (const pdf of kinds) {
    const zeros = new Uint8Array(5000);
    for (const original of [
      concatBytes(encodeUtf8("\ufeffHTTP\r\n"), pdf),
      concatBytes(pdf, zeros, encodeUtf8("note")),
    ]) {
      const sealed = sealPdf(original, await proofOf(original));
      assert.equal((await judgeOffline(sealed)).outcome, "verified");
      const header = latin1TextAt(sealed, 0, 99).indexOf("%PDF-");
      assert.equal(
        (parseTrailer(sealed)?.xrefOffset ?? 0) + header,
        original.length + 1,
        "offsets count from the header",
      );
      assert.equal((await judgeOffline(sealed.with(header ? 4 : pdf.length + 9, 88))).outcome, "altered");
    }
    const shifted = concatBytes(encodeUtf8("\n"), sealPdf(pdf, await proofOf(pdf)));
    assert.notEqual((await judgeOffline(shifted)).outcome, "verified");
  }
});
