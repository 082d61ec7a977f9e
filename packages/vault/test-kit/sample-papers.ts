/** Registers' papers for the vault's tests, and what must hold after their storing was cut off. */
import assert from "node:assert/strict";
import { auditVault } from "../src/audit/audit-vault.ts";
import { paperContentTypes } from "../src/papers/paper-kind.ts";
import type { NewPaper } from "../src/vault.ts";
import { access, collect, sampleContent, type TestVault } from "./sample-vault.ts";

export function samplePaper(seed: number, size = 1000): NewPaper {
  const claims = { contentType: paperContentTypes.scan, subject: `scan ${seed}` };
  return { message: sampleContent(size, seed), name: `scan ${seed}.tif`, claims, actor: access };
}

export function auditSample({ catalogue, objects, keys, issuer }: TestVault): Promise<string[]> {
  const findings = auditVault({ catalogue, objects, keys, notaryState: issuer.notaryState });
  return Array.fromAsync(findings, ({ message }) => message);
}

export async function checkAfterFault(
  vault: TestVault,
  acknowledged: readonly NewPaper[],
  step: string,
): Promise<void> {
  await vault.sweep();
  assert.deepEqual(await auditSample(vault), [], step);
  for (const { message, claims } of acknowledged) {
    const { id } = (await vault.papers.find(claims.subject)) ?? assert.fail(step);
    assert.deepEqual(await collect((await vault.read(id, access)).content), message, step);
  }
  for (const { id } of await vault.catalogue.listUploads(undefined, 100))
    await assert.rejects(vault.readUpload(id), { code: "NOT_FOUND" }, step);
  vault.clock.now += 8 * 86_400_000;
  await vault.sweep();
  assert.deepEqual(await vault.catalogue.listUploads(undefined, 100), [], step);
  assert.deepEqual(await vault.objects.list(undefined, 100), await vault.catalogue.listIds(undefined, 100), step);
  assert.deepEqual(await auditSample(vault), [], step);
}
