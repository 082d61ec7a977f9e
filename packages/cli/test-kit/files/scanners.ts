/** What scanners and browsers leave in a watched folder, and what `watch` must make of it. */
import assert from "node:assert/strict";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { addVersion, noteProof } from "./model.ts";
import { type Outcome, runForOutcomes, toFlags } from "./ways.ts";
import { nameOf, type World, writeOutside } from "./world.ts";

/**
 * Runs `watch` once, while some files are still arriving in the folder. None of those may get a proof.
 * @param out the folder for the proofs, if they do not lie beside the files
 */
export async function watchFolder(
  { site, id }: World,
  folder: string,
  options: { readonly out?: string; readonly replaceChanged?: boolean },
): Promise<Map<string, Outcome>> {
  const arriving = Object.entries({
    "just-opened.pdf": "",
    "download.txt.part": `the first lines of a letter in ${id}`,
    "half-copied.pdf": testPdf(`a long scan in ${id}`).subarray(0, 300),
  });
  for (const [name, content] of arriving) writeFileSync(join(folder, name), content);

  const outcomes = await runForOutcomes(site, ["watch", folder, ...toFlags({ once: true, settle: "1", ...options })]);

  for (const [name] of arriving) {
    assert.ok(!existsSync(join(options.out ?? folder, `${name}.proof`)), `the unfinished file ${name} got a proof`);
    rmSync(join(folder, name));
  }
  return outcomes;
}

/**
 * Two scanners each fill a folder, and each counts its scans from 1. A scheduled job then watches one folder after the
 * other, with one folder for all proofs. Each scan must get its own proof, or an alarm if its proof's name is taken.
 */
export async function watchTwoScanners(world: World): Promise<void> {
  const root = `${world.folder}-scanners-${++world.nameCount}`;
  const out = join(root, "proofs");
  const scanInto = (name: string, count: number) => ({
    folder: join(root, name),
    scans: Array.from({ length: count }, (_, position) =>
      writeOutside(join(root, name, `scan-${position + 1}.pdf`), addVersion(world)),
    ),
  });
  const proofsByName = new Map<string, Uint8Array>();
  const readProof = (name: string): Uint8Array => readFileSync(join(out, `${name}.proof`));

  for (const { folder, scans } of [scanInto("front-desk", 1), scanInto("back-office", 2)]) {
    const outcomes = await watchFolder(world, folder, { out });

    for (const scan of scans) {
      const [name, outcome] = [basename(scan.path), outcomes.get(scan.path)];
      assert.ok(outcome !== undefined, `${nameOf(scan)} got neither a proof nor an alarm`);
      if (outcome.status === "refused") assert.ok(proofsByName.has(name), `${nameOf(scan)}: ${outcome.message}`);
      else noteProof(scan.version, proofsByName.getOrInsertComputed(name, readProof), undefined, false);
    }
    for (const [name, proof] of proofsByName) assert.deepEqual(readProof(name), proof, `${name} lost its proof`);
  }
}
