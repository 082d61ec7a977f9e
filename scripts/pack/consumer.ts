// A program that only verifies: `compile-core.release.test.ts` installs the package beside this file and runs it in every environment.
import { parseTrustFile, type Report, verify } from "@attestry/core";
import vectors from "../../vectors/proofs.json" with { type: "json" };

interface Vector {
  readonly proof: string;
  readonly sha256?: string;
  readonly trust: object;
  readonly expect: { readonly verdict: string };
}

const fromBinaryString = (binary: string): Uint8Array =>
  Uint8Array.from(binary, (character) => character.charCodeAt(0));
const fromHex = (text: string): Uint8Array =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

let matchCount = 0;
for (const { proof, sha256, trust, expect } of vectors as readonly Vector[]) {
  const digest = sha256 === undefined ? undefined : fromHex(sha256);
  const report: Report = await verify({
    proof: fromBinaryString(atob(proof)),
    digest,
    trust: parseTrustFile(JSON.stringify(trust)),
  });
  if (report.verdict === expect.verdict) matchCount += 1;
}
console.log(`${matchCount} of ${vectors.length} as published`);
