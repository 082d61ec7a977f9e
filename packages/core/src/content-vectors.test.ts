import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type ContentVector, features, kinds } from "../test-kit/content-vectors/case.ts";
import { contentOf } from "./client/judge/read-content.ts";
import { type Exhibit, type JudgedContent, type JudgedDocument, judgeContent } from "./client/judging.ts";
import { decodeBase64, decodeUtf8, parseTrustFile, sha256, type Verdict } from "./index.ts";

const published = join(import.meta.dirname, "../../../vectors/content.json");
const vectors: ContentVector[] = JSON.parse(readFileSync(published, "utf8"));

function paperAt(address: string): Exhibit["paper"] {
  const { pathname, searchParams, hash } = new URL(address);
  const [, , register = "", , record = ""] = pathname.split("/");
  return { register, record, version: Number(searchParams.get("version")), fragment: hash.slice(1) };
}

function judgeOffline({ kind, fileName, content, proof, trust, now, options }: ContentVector): Promise<JudgedContent> {
  const bytes = decodeBase64(content);
  const shown =
    kind === "qr-facts"
      ? { paper: paperAt(decodeUtf8(bytes)) }
      : { name: fileName, digest: sha256(bytes), content: contentOf(bytes) };
  return judgeContent(
    { ...shown, ...options, proof: proof === undefined ? undefined : decodeBase64(proof) },
    { trust: parseTrustFile(JSON.stringify(trust)), pins: { list: () => [], add() {} }, now },
  );
}

function verdictByName({ name, found }: JudgedDocument): [string, Verdict] {
  return [name, found?.answer.verdict ?? "not_found"];
}

for (const vector of vectors) {
  test(`the published vector gets its verdict, for its reason: ${vector.name}`, async () => {
    const { verdict, report, contents, standing } = await judgeOffline(vector);
    const check = report?.checks.find(
      ({ name, status }) => name === vector.expect.check && (status === "pass") === (verdict === "verified"),
    );
    const found = {
      verdict,
      ...(check && { check: check.name }),
      ...(vector.expect.standing && { standing: JSON.parse(JSON.stringify(standing, ["state", "reason", "cause"])) }),
      ...(Array.isArray(contents) && { documents: Object.fromEntries(contents.map(verdictByName)) }),
    };
    assert.deepEqual(found, vector.expect, `${JSON.stringify(found)}: ${report?.summary}`);
  });
}

test("every kind of content, and every feature, has a good vector and a bad one", () => {
  const isGood = ({ expect }: ContentVector): boolean =>
    Object.values(expect.documents ?? [expect.verdict]).every((verdict) => verdict === "verified");
  for (const wanted of [...kinds, ...features]) {
    const own = vectors.filter(({ kind, feature }) => kind === wanted || feature === wanted);
    assert.ok(own.some(isGood), `${wanted} has no good vector`);
    assert.ok(!own.every(isGood), `${wanted} has no bad vector`);
  }
});
