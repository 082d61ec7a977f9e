import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "../../crypto/index.ts";
import { encodeManifest, manifestContentType } from "../../document/manifest.ts";
import { createExhibitTest } from "./judge-folder.ts";
import type { JudgedContent } from "./judge-types.ts";

const hash = "ab".repeat(32);
const bytes = encodeManifest([["permit.txt", hash]]);
const statement = { contentType: manifestContentType, digest: sha256(bytes) };
// A standing names only its first doubt, and a stranger can choose which one that is.
const genuine = { verdict: "verified", standing: { state: "unknown", cause: "stored" }, report: { statement } };

const cases: [name: string, changes: object, hasExhibits: boolean][] = [
  ["is genuine", {}, true],
  ["is revoked", { verdict: "revoked" }, false],
  ["vouches for itself", { report: { statement, vouchedBy: { signer: "nobody" } } }, false],
  ["is of another notary than the named one", { isOfOtherNotary: true }, false],
];

for (const [name, changes, hasExhibits] of cases)
  test(`a manifest that ${name} has ${hasExhibits ? "" : "no "}exhibits`, () => {
    const result = { ...genuine, ...changes } as unknown as JudgedContent;
    const isExhibit = createExhibitTest(result, { path: "case/attestry-manifest.txt", bytes });
    assert.equal(isExhibit("case/permit.txt", hash), hasExhibits);
  });
