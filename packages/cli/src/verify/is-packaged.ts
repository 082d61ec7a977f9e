/** Tells whether a file is an exhibit of a package: a genuine manifest in a folder above lists it. */

import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { encodeHex, manifestName, sha256 } from "@attestry/core";
import { createExhibitTest, type ExhibitTest } from "@attestry/core/internal/judge";
import { toComparablePath } from "../files/bag-paths.ts";
import { defaultProofPath } from "../files/proof-location.ts";
import { readManifest } from "../files/read-manifest.ts";
import { readProofBytes } from "../files/read-proof.ts";
import { judgeExhibit, type VerifyContext } from "./judge-exhibit.ts";

/** A run reads each manifest, and asks each notary about it, once for all its files. */
const testsByNotary = new WeakMap<object, Map<string, Promise<ExhibitTest>>>();

export async function isPackaged(file: string, digest: Uint8Array, context: VerifyContext): Promise<boolean> {
  const notary = context.reach ?? context.pins;
  const tests = testsByNotary.get(notary) ?? new Map<string, Promise<ExhibitTest>>();
  testsByNotary.set(notary, tests);
  for (const path of listManifestsAbove(resolve(file))) {
    const test = tests.get(path) ?? loadExhibitTest(path, context);
    tests.set(path, test);
    if ((await test)(toComparablePath(file), encodeHex(digest))) return true;
  }
  return false;
}

/** Those that have a proof beside them, the nearest first. */
function listManifestsAbove(file: string): string[] {
  const folder = dirname(file);
  if (folder === file) return [];
  const path = join(folder, manifestName);
  const hasProof = existsSync(path) && existsSync(defaultProofPath({ path }));
  return [...(hasProof ? [path] : []), ...listManifestsAbove(folder)];
}

async function loadExhibitTest(path: string, context: VerifyContext): Promise<ExhibitTest> {
  const bytes = readManifest(path);
  const proof = readProofBytes(defaultProofPath({ path }));
  const judgement = await judgeExhibit({ digest: sha256(bytes), proof }, context);
  return createExhibitTest(judgement, { path: toComparablePath(path), bytes });
}
