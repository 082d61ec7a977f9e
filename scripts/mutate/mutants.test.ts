import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parseSync } from "rolldown/utils";
import { runs } from "../../packages/core/test-kit/runs.ts";
import { temporaryFolder } from "../../packages/files/test-kit/folder.ts";
import { instrument } from "./instrument.ts";
import { describeMutant, findMutants } from "./mutants.ts";
import { findMutantsAt, isMutable, listFilesAt, sampleMutants } from "./select-mutants.ts";

const cases: Record<string, string[]> = {
  "if (a) throw e;": ["exit: false for a"],
  "if (a && !b) throw e;": ["exit: false for a && !b", "exit: true for a", "exit: true for !b"],
  "if (a || b) throw e;": ["exit: false for a", "exit: false for b"],
  "if (!(a && b)) throw e;": ["exit: true for a", "exit: true for b"],
  "if (a < 1) return;": ["exit: true for a < 1", "exit: false for a < 1", "exit: <= for < in a < 1"],
  "x = a ? b : c;": ["branch: true for a", "branch: false for a"],
  "x = { ...(a && { b }) };": ["branch: true for a", "branch: false for a"],
  "x = all.some((a) => a.b);": ["predicate: every for some", "predicate: true for a.b"],
  "return a === b;": ["predicate: true for a === b", "predicate: false for a === b"],
  "check(a); await log(b);": ["call: without check(a);", "call: without await log(b);"],
  'x = a || "default"; while (a < 1) a++; app.get("/", () => b);': [],
};

test("each condition, operand, boundary and unused call gives its mutants", () => {
  for (const [code, expected] of Object.entries(cases)) {
    const mutants = findMutants("a.ts", `async function f() { ${code} }`);
    const found = mutants.map((mutant) => `${mutant.kind}: ${describeMutant(mutant).replace("a.ts:1  ", "")}`);
    assert.deepEqual(found, expected, code);
  }
});

test("the project's sources still parse with all their mutants in them, and keep their lines", () => {
  const root = join(import.meta.dirname, "../..");
  const files = ["notary", "vault", "registers", "server"]
    .flatMap((name) => listFilesAt(join(root, "packages", name, "src")))
    .filter(isMutable);
  assert.ok(files.length > 100);
  const step = Math.ceil(files.length / runs(300));
  for (const file of files.filter((_, index) => index % step === 0)) {
    const source = readFileSync(file, "utf8");
    const instrumented = instrument(source, new Map(findMutants(file, source).entries()));
    assert.deepEqual(parseSync(file, instrumented).errors, [], file);
    assert.equal(instrumented.split("\n").length, source.split("\n").length, file);
  }
});

test("a sample follows its seed, takes evenly from its groups, and has no mutant twice", () => {
  const group = (file: string, count: number) => findMutants(file, "check();\n".repeat(count));
  const groups = [group("large.ts", 50), group("small.ts", 5), group("tiny.ts", 1), group("tiny.ts", 1)];
  const first = sampleMutants(groups, 9, "1");
  const counts = [...Map.groupBy(first, ({ file }) => file).values()].map(({ length }) => length);
  assert.deepEqual(counts, [4, 4, 1]);
  assert.deepEqual(sampleMutants(groups, 9, "1"), first);
  assert.notDeepEqual(sampleMutants(groups, 9, "2"), first);
});

test("a target is a folder's sources, a file or some of its lines; tests are no target", (t) => {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, "test-kit"));
  for (const name of ["a.ts", "a.test.ts", "a.tsx", "test-kit/a.ts"])
    writeFileSync(join(folder, name), "first();\nsecond(\n);\nthird();");
  const linesAt = (target: string) => findMutantsAt(join(folder, target)).map(({ line }) => line);
  const targets = ["", "a.ts", "a.ts:1", "a.ts:3", "a.ts:2-4"];
  assert.deepEqual(targets.map(linesAt), [[1, 2, 4], [1, 2, 4], [1], [2], [2, 4]]);
  for (const name of ["a.test.ts", "a.tsx"]) assert.throws(() => linesAt(name), /has no \.ts source/);
  assert.throws(() => linesAt("b.ts"), /There is no/);
});
