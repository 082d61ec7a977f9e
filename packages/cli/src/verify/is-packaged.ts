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
  const hasProof = (path: string): boolean => existsSync(path) && existsSync(defaultProofPath({ path }));
  for (const path of listManifestPathsAbove(file).filter(hasProof)) {
    const test = tests.get(path) ?? loadExhibitTest(path, context);
    tests.set(path, test);
    if ((await test)(toComparablePath(file), encodeHex(digest))) return true;
  }
  return false;
}

/** The paths at which a manifest would cover the file, the nearest first. */
export function listManifestPathsAbove(file: string): string[] {
  const folder = dirname(resolve(file));
  return folder === file ? [] : [join(folder, manifestName), ...listManifestPathsAbove(folder)];
}

async function loadExhibitTest(path: string, context: VerifyContext): Promise<ExhibitTest> {
  const bytes = readManifest(path);
  const proof = readProofBytes(defaultProofPath({ path }));
  const judgement = await judgeExhibit({ digest: sha256(bytes), proof }, context);
  return createExhibitTest(judgement, { path: toComparablePath(path), bytes });
}
