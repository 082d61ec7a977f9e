import assert from "node:assert/strict";
import { test } from "node:test";
import { testLog, testSigner } from "../../test-kit/log.ts";
import { contentOf, noise, testRecording } from "../../test-kit/recording.ts";
import {
  compareRecording,
  encodeProofFile,
  encodeUtf8,
  parseProofFile,
  type Recording,
  selectMarks,
  sha256,
  signStatement,
  type Trust,
  verify,
  withTreeEvidence,
} from "../index.ts";

const now = 1_790_000_100;
const length = 5000;
const { content, recording, head } = testRecording(noise(10 * length), length);

interface Proven {
  readonly trust: Trust;
  /** The proof file with those marks in it. */
  proof(recording?: Recording): Uint8Array;
}

async function proven(): Promise<Proven> {
  const log = testLog("log.example.gov/1", now);
  const claims = {
    issuer: "https://police.example.gov",
    subject: "cam-7",
    issuedAt: now,
    digest: sha256(content),
    recording: head,
  };
  const bare = parseProofFile(await log.proof(log.append(await signStatement(claims, testSigner()))));
  const receipts = bare.receipts.map((receipt) => withTreeEvidence(receipt, {}));
  return { trust: log.trust, proof: (marks) => encodeProofFile({ ...bare, receipts, recording: marks }) };
}

/** The part of the recording from second `from` up to second `to`. */
function partOf(from: number, to: number): Recording {
  return selectMarks(
    recording,
    ({ mark }) => mark.kind === "segment" && mark.from >= from * 1000 && mark.from < to * 1000,
  );
}

test("a recording's proof is an ordinary proof of its whole content, with all marks attached", async () => {
  const { trust, proof } = await proven();
  const { verdict } = await verify({ proof: proof(recording), digest: sha256(content), trust });
  assert.equal(verdict, "verified");
  assert.deepEqual(parseProofFile(proof(recording)).recording, recording);
  assert.equal((await verify({ proof: proof(), digest: sha256(content), trust })).verdict, "verified");
});

test("the marks are under a header label that verifiers without support for recordings ignore", async () => {
  const { proof } = await proven();
  const labels = [...parseProofFile(proof(recording)).statement.unprotected.keys()];
  assert.ok(labels.includes(-65_601));
  assert.ok([...parseProofFile(proof(partOf(2, 4))).statement.unprotected.keys()].includes("attestry/recording-part"));
});

test("a part verifies without the rest of the recording, but only by comparing its segments", async () => {
  const { trust, proof } = await proven();
  const file = proof(partOf(3, 6));
  const part = content.subarray(3 * length, 6 * length);
  const parsed = parseProofFile(file).recording as Recording;
  assert.ok(file.length < proof(recording).length);
  const judge = async (bytes: Uint8Array) => {
    const segments = await compareRecording(parsed, contentOf(bytes));
    return { segments, report: await verify({ proof: file, digest: sha256(bytes), segments, trust }) };
  };
  const good = await judge(part);
  assert.equal(good.report.verdict, "verified");
  assert.match(good.report.summary, /part of a recording/);
  assert.deepEqual(good.segments.parts, [{ from: 3, to: 6 }]);
  const bad = await judge(part.map((byte, at) => (at === length + 1 ? byte ^ 1 : byte)));
  assert.equal(bad.report.verdict, "altered");
  assert.deepEqual(bad.segments.altered, [{ from: 4, to: 5 }]);
  assert.equal((await judge(content)).report.verdict, "altered");
  assert.equal((await verify({ proof: file, digest: sha256(part), trust })).verdict, "incomplete", "nobody compared");
});

test("selecting marks from a part gives the same result as selecting them from the whole recording", () => {
  const inner = selectMarks(partOf(1, 8), ({ index }) => index === 3 || index === 7);
  assert.deepEqual(
    inner,
    selectMarks(recording, ({ index }) => index === 3 || index === 7),
  );
  assert.deepEqual(
    inner.marks.map(({ index }) => index),
    [0, 3, 7],
  );
});

test("no byte of the marks can be changed: the proof is then invalid", async () => {
  const { trust, proof } = await proven();
  for (const marks of [recording, partOf(3, 6)]) {
    const file = proof(marks);
    const needle = encodeUtf8("none"); // in the start, which is the first mark
    const start = Buffer.from(file).indexOf(needle);
    for (let at = start - 12; at < start + 400; at += 7) {
      const changed = file.slice();
      changed[at] = (changed[at] ?? 0) ^ 1;
      const { verdict } = await verify({ proof: changed, digest: sha256(content), trust });
      assert.equal(verdict, "invalid", `byte ${at - start} from the start's evidence`);
    }
  }
});

test("marks of another recording, in another order or with one left out are refused", async () => {
  const { proof } = await proven();
  const other = testRecording(noise(10 * length, 3), length).recording;
  const [first, second, third, ...rest] = recording.marks as [never, never, never];
  const cases = [
    other,
    { ...recording, marks: [first, third, second, ...rest] },
    { ...recording, marks: [first, third, ...rest] },
    { ...recording, marks: recording.marks.slice(1) },
    { ...recording, others: [sha256(content)] },
    { ...recording, size: 50_001 },
  ];
  for (const [at, marks] of cases.entries())
    assert.throws(() => parseProofFile(proof(marks)), { code: "MALFORMED_PROOF_FILE" }, `case ${at}`);
});
