import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as fc from "fast-check";
import { runs } from "../../test-kit/runs.ts";
import { decodeHex, encodeHex } from "../bytes.ts";
import { decodeCbor, encodeCbor } from "../cose/cbor.ts";
import { sha256 } from "../crypto/index.ts";
import { isAttestryError } from "../errors.ts";
import { fieldDigest } from "./field-digest.ts";
import { isByName, partyByName } from "./record-state.ts";
import { type Change, encodeStep, parseStep, type Step, stepHash } from "./register-step.ts";

const hash = fc.uint8Array({ minLength: 32, maxLength: 32 }).map(encodeHex);
const text = fc.string({ unit: fc.constantFrom("a", "Z", "é", "7", " ", "/"), minLength: 1, maxLength: 40 });
const count = fc.maxSafeNat();
const share = fc.constantFrom([1, 1] as const, [1, 3] as const, [5, 7] as const);
const holding = fc.record({ party: hash, joint: count }, { requiredKeys: ["party"] });
const holder = fc.record({ party: hash, joint: count, share }, { requiredKeys: ["party", "share"] });
const change: fc.Arbitrary<Change> = fc.oneof(
  fc.record({ verb: fc.constant("open" as const), holders: fc.array(holder, { maxLength: 3 }) }),
  fc.record({ verb: fc.constant("close" as const), record: text, version: count }, { requiredKeys: ["verb"] }),
  fc.record({ verb: fc.constant("move" as const), from: holding, to: holding, share }),
  fc.record({ verb: fc.constant("add" as const), kind: text, amount: count }, { requiredKeys: ["verb", "kind"] }),
  fc.record({ verb: fc.constant("end" as const), entry: text }),
  fc.record({ verb: fc.constant("set" as const), ranks: fc.array(text, { maxLength: 3 }) }),
  fc.record({ verb: fc.constant("link" as const), kind: text, digest: hash }),
);
const ledger = fc.record({ chainId: count, contract: hash.map((digits) => digits.slice(24)), change: hash });
const step: fc.Arbitrary<Step> = fc.record({
  ledger: fc.option(ledger, { nil: undefined }),
  register: text,
  rules: hash,
  record: text,
  version: count,
  name: text,
  change: fc.array(change, { maxLength: 4 }),
  instruments: fc.array(hash, { maxLength: 2 }),
  applicant: hash,
  at: fc.record({ number: count, time: fc.nat() }),
});

const isMalformed = (error: unknown): boolean => isAttestryError(error) && error.code === "MALFORMED_STEP";

test("a step is read back as it was written", async () => {
  await fc.assert(
    fc.property(step, (value) => assert.deepEqual(parseStep(encodeStep(value)), JSON.parse(JSON.stringify(value)))),
    { numRuns: runs(300) },
  );
});

test("a step's ledger commitment is at the start of its encoding", async () => {
  await fc.assert(
    fc.property(step, ledger, (value, ledger) => {
      const start = `aa625458583c${ledger.chainId.toString(16).padStart(16, "0")}${ledger.contract}${ledger.change}`;
      assert.ok(encodeHex(encodeStep({ ...value, ledger })).startsWith(start));
      assert.ok(encodeHex(encodeStep({ ...value, ledger: undefined })).startsWith("a9626174"));
    }),
    { numRuns: runs(50) },
  );
});

test("each step has exactly one encoding; all other bytes are refused with one code", async () => {
  const mutated = fc.tuple(step, fc.nat(), fc.integer({ min: 1, max: 255 })).map(([value, at, flip]) => {
    const bytes = encodeStep(value);
    bytes[at % bytes.length] = (bytes[at % bytes.length] ?? 0) ^ flip;
    return bytes;
  });
  await fc.assert(
    fc.property(fc.oneof(mutated, fc.uint8Array({ maxLength: 200 })), (bytes) => {
      let value: Step;
      try {
        value = parseStep(bytes);
      } catch (error) {
        assert.ok(isMalformed(error), String(error));
        return;
      }
      assert.deepEqual(encodeStep(value), bytes);
    }),
    { numRuns: runs(2000) },
  );
});

const page = join(import.meta.dirname, "../../../../docs/format/register.md");
const noPage = existsSync(page) ? false : "the documentation is not here";

test("the example in docs/format/register.md is correct", { skip: noPage }, () => {
  const written = readFileSync(page, "utf8");
  const [, hex = "", hash] = /```\n((?:[0-9a-f]+\n)+)\n([0-9a-f]{64})\n```/.exec(written) ?? [];
  const bytes = decodeHex(hex.replaceAll("\n", ""));
  const example = parseStep(bytes);
  assert.equal(stepHash(example), hash);
  assert.equal(encodeHex(sha256(bytes)), hash);
  assert.deepEqual(example.change, [
    { verb: "move", from: { party: "a1".repeat(32) }, to: { party: "b2".repeat(32) }, share: [1, 2] },
  ]);
  const salt = Uint8Array.from({ length: 16 }, (_, at) => at);
  const party = partyByName(salt, "A. Moreau");
  assert.ok(isByName(party));
  for (const value of [fieldDigest(salt, "name", "A. Moreau"), party])
    assert.match(written, new RegExp(`\n${value}\n`));
});

test("a missing, extra or malformed member of a step is refused by name", () => {
  const good: Step = {
    register: "land",
    rules: "0".repeat(64),
    record: "4711",
    version: 1,
    name: "transfer",
    change: [],
    instruments: [],
    applicant: "a".repeat(64),
    at: { number: 1, time: 1 },
  };
  const members = decodeCbor(encodeStep(good)) as Map<string, never>;
  for (const key of members.keys()) {
    const without = new Map(members);
    without.delete(key);
    assert.throws(() => parseStep(encodeCbor(without)), { code: "MALFORMED_STEP", message: new RegExp(key) });
  }
  assert.throws(() => parseStep(encodeCbor(new Map([...members, ["note", "x"]]))), /has the unknown member "note"/);
  for (const share of [
    [2, 4],
    [3, 2],
    [0, 1],
  ] as const) {
    const move = { verb: "move", from: { party: good.applicant }, to: { party: good.applicant }, share } as const;
    assert.throws(() => encodeStep({ ...good, change: [move] }), /share is not/);
  }
  assert.throws(() => encodeStep({ ...good, at: { number: 1, time: Date.UTC(2026, 0) } }), /whole seconds/);
  assert.throws(() => encodeStep({ ...good, record: "47\u200b11" }), isMalformed);
});
