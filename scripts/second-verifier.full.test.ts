/**
 * examples/verify.py shares no code with the product, and was written from docs/format alone. It must give every
 * vector's verdict, and may say "cannot tell" only of a vector that declares something which it does not cover.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { crc32, deflateRawSync } from "node:zlib";
import { listContents } from "../packages/core/src/document/container.ts";
import { fallbackIf, hasCode } from "../packages/core/src/fallback.ts";
import { craftZip, longs, unicodePathField, withZip64End } from "../packages/core/test-kit/crafted-zip.ts";

const root = join(import.meta.dirname, "..");
const hasPython = spawnSync("python3", ["-c", "import sys; sys.exit(sys.version_info < (3, 9))"]).status === 0;
const skip = hasPython ? false : "needs python3, version 3.9 or later";

const KINDS = ["file", "sealed-pdf", "row", "zip"];
const FEATURES = ["plain", "witnesses", "later", "status", "authority", "quoted-checkpoint", "evm-anchor"];

/** With `content`, the command is run on files. The older vectors have only a digest, which goes to `judge_proof`. */
const DRIVER = `
import base64, contextlib, io, json, pathlib, sys, tempfile
sys.path.insert(0, sys.argv[1])
import verify

def run(case):
    trust, now = json.dumps(case["trust"]).encode(), case.get("now", 0)
    proof = base64.b64decode(case["proof"]) if "proof" in case else None
    if "content" not in case:
        digest = bytes.fromhex(case["sha256"]) if "sha256" in case else None
        try:
            report = verify.judge_proof(proof, digest, verify.Trust(trust), now)
        except verify.CannotTell as error:
            report = verify.cannot_tell(error)
        return verify.show("", report, True)
    with tempfile.TemporaryDirectory() as folder:
        file, trust_file = pathlib.Path(folder, case["fileName"]), pathlib.Path(folder, "agency.trust.json")
        file.write_bytes(base64.b64decode(case["content"]))
        trust_file.write_bytes(trust)
        if proof is not None:
            pathlib.Path(f"{file}.proof").write_bytes(proof)
        return verify.main([str(file), "--trust", str(trust_file), "--now", str(now), "--json"])

answers = []
for case in json.load(sys.stdin.buffer):
    with contextlib.redirect_stdout(io.StringIO()) as out, contextlib.redirect_stderr(io.StringIO()) as errors:
        try:
            code = run(case)
        except SystemExit as end:
            code = end.code
    answers.append({"code": code, "error": errors.getvalue(), **json.loads(out.getvalue() or "{}")})
print(json.dumps(answers))
`;

interface Vector {
  readonly name: string;
  readonly kind: string;
  readonly feature: string;
  readonly trust: object;
  readonly content?: string;
  readonly proof?: string;
  readonly now?: number;
  readonly expect: {
    readonly verdict: string;
    readonly check?: string;
    readonly currentAsOf?: number;
    readonly documents?: Record<string, string>;
    readonly standing?: object;
  };
}

interface Answer {
  readonly code: number | null;
  readonly error: string;
  readonly verdict: string;
  readonly standing: { readonly state: string; readonly cause?: string; readonly lastDay?: string };
  readonly signer: string | null;
  readonly cannotTell: string | null;
  readonly checks: readonly { readonly name: string; readonly result: string }[];
  readonly documents: readonly { readonly file: string; readonly verdict: string }[];
}

function read<T>(name: string): T {
  return JSON.parse(readFileSync(join(root, "vectors", name), "utf8")) as T;
}

/** Every vector that has a verdict. Those of statements.json have none. */
function readVectors(): Vector[] {
  const map = read<{ trust: object; proofs: Vector[]; records: (Vector & { status: string })[] }>("map.json");
  const now = Math.max(...map.proofs.map(({ expect }) => expect.currentAsOf ?? 0));
  const ofMap = { name: "map.json", feature: "status", trust: map.trust, now };
  return [
    ...read<Vector[]>("content.json"),
    ...read<Vector[]>("proofs.json").map((vector) => ({ ...vector, kind: "file", feature: "plain" })),
    ...map.proofs.map((vector) => ({ ...vector, ...ofMap, kind: "file" })),
    ...map.records.map((vector) => ({ ...vector, ...ofMap, kind: "record", proof: vector.status })),
  ];
}

/** Judges them all in one Python process, which ignores installed packages and leaves no cache behind. */
function judge(vectors: readonly Vector[]): Answer[] {
  const { status, stdout, stderr } = spawnSync(
    "python3",
    ["-I", "-S", "-B", "-W", "error", "-c", DRIVER, join(root, "examples")],
    {
      input: JSON.stringify(vectors),
      encoding: "utf8",
      maxBuffer: 2 ** 26,
    },
  );
  assert.equal(status, 0, stderr);
  const answers = JSON.parse(stdout) as Answer[];
  assert.equal(answers.length, vectors.length);
  return answers;
}

/** An archive gets that of its worst document. */
function exitCodeOf(verdict: string, documents: readonly string[], standing: Partial<Answer["standing"]> = {}): number {
  if (standing.state === "ended") return 1;
  if (standing.cause === "pending") return 3;
  const open = (documents.length > 0 ? documents : [verdict]).filter((other) => other !== "verified");
  if (open.length === 0) return 0;
  return open.every((other) => other === "incomplete") ? 3 : 1;
}

function vectorNamed(name: string): Vector {
  return readVectors().find((vector) => vector.name === name) ?? assert.fail(`no vector is named "${name}"`);
}

test("the second verifier gives the verdict of every vector that it covers, and guesses at no other", { skip }, (t) => {
  const vectors = readVectors();
  const wrong: string[] = [];
  let decided = 0;
  for (const [index, answer] of judge(vectors).entries()) {
    const { name, kind, feature, content, expect } = vectors[index] as Vector;
    const isCovered = KINDS.includes(kind) && FEATURES.includes(feature);
    const verdict = answer.cannotTell === null || isCovered ? expect.verdict : "incomplete";
    const documents = (isCovered && expect.documents) || {};
    const code = content === undefined ? null : exitCodeOf(verdict, Object.values(documents), expect.standing);
    const found = Object.fromEntries(answer.documents.map((document) => [document.file, document.verdict]));
    if (!isDeepStrictEqual(found, documents)) wrong.push(`${name}: its documents are ${JSON.stringify(found)}`);
    // An optional check changes no verdict when it is unknown, so the verdict alone would not show that it works.
    const optional = isCovered && verdict === "verified" ? expect.check : undefined;
    const passes = optional === undefined || answer.checks.some((c) => c.name === optional && c.result === "pass");
    if (answer.verdict !== verdict || answer.code !== code || !passes || (isCovered && answer.cannotTell !== null)) {
      wrong.push(`${name}: expected ${expect.verdict}, got ${JSON.stringify(answer)}`);
    }
    const { lastDay: _, ...standing } = answer.standing;
    if (expect.standing !== undefined && !isDeepStrictEqual(standing, expect.standing))
      wrong.push(`${name}: its standing is ${JSON.stringify(standing)}`);
    if (isCovered) decided += 1;
  }
  assert.deepEqual(wrong, []);
  assert.ok(decided >= 190, `only ${decided} vectors are covered`);
  t.diagnostic(`${decided} of ${vectors.length} vectors are covered`);
});

test("it names the agency for the notary's key, and nobody for a stranger's", { skip }, () => {
  const names = ["by the key in the trust file", "by the key in the operator statement", "by a stranger"];
  const answers = judge(names.map((name) => vectorNamed(`file: of a register, ${name}`)));
  assert.deepEqual(
    answers.map(({ signer }) => signer),
    ["Issued by Kent County", "Issued by Kent County", null],
  );
});

test("it never says that the agency issued a copy", { skip }, () => {
  const names = ["the notary's own document", "a certificate of version 0.3.0", "a copy", "a copy of version 0.3.0"];
  const copy = "Kent County's copy of instrument 2026-000002. Kent County did not write it";
  assert.deepEqual(
    judge(names.map((name) => vectorNamed(`sealed-pdf: ${name}`))).map(({ signer }) => signer),
    ["Issued by Kent County", "Issued by Kent County", copy, copy],
  );
});

test("whichever byte of an archive is changed, both verifiers refuse it, or neither does", { skip }, async () => {
  const good = vectorNamed("zip: with ZIP64 end records");
  const streamed = { flags: 8, local: { checksum: 0 }, trailer: longs(0x08074b50, crc32("1"), 1, 1) };
  const zip = withZip64End(
    craftZip([
      { name: "a/" },
      { name: "a/b", content: "1", extra: unicodePathField("a/b", "a/b"), ...streamed },
      { name: "a/c", content: "2", method: 8, data: deflateRawSync("2") },
    ]),
    false,
  );
  const changed = [0x01, 0x08, 0xff].flatMap((mask) => Array.from(zip, (byte, at) => zip.with(at, byte ^ mask)));
  const answers = judge(changed.map((bytes) => ({ ...good, content: Buffer.from(bytes).toString("base64") })));
  for (const [index, bytes] of changed.entries()) {
    const documents = await listContents("a.zip", bytes).catch(fallbackIf(hasCode("USAGE_FILE"), []));
    const found = answers[index]?.documents.map(({ file }) => file);
    assert.deepEqual(
      found,
      documents.map(({ name }) => name),
      `change ${index} of ${zip.length} bytes`,
    );
  }
});

test("no proof with a changed bit is verified, and none gives a traceback", { skip }, () => {
  const good = vectorNamed("file: with its proof");
  const proof = Buffer.from(good.proof ?? "", "base64");
  const changed = Array.from({ length: Math.floor(proof.length / 9) }, (_, step) => {
    const copy = Buffer.from(proof);
    copy.writeUInt8(proof.readUInt8(9 * step) ^ (1 << (step % 8)), 9 * step);
    return { ...good, proof: copy.toString("base64") };
  });
  const accepted = judge(changed).flatMap(({ code }, step) => (code === 1 || code === 3 ? [] : [9 * step]));
  assert.deepEqual(accepted, []);
});

test("a trust file with a misspelt member gives an error that names it, and no verdict", { skip }, () => {
  const good = vectorNamed("file: with its proof");
  const [answer] = judge([{ ...good, trust: { ...good.trust, maxStatusAg: 60 } }]);
  assert.equal(answer?.code, 2);
  assert.equal(answer.verdict, undefined);
  assert.match(answer.error, /is no valid trust file: the member maxStatusAg is unknown/);
});
