// Holds on cases, lengthened periods and remaining copies over HTTP: what packages/cli/src/vault/promises.test.ts leaves out.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { randomContent, startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { sampleSubtitles } from "../../test-kit/sample-vault.ts";

const daySeconds = 86_400;

async function startOffice(t: TestContext) {
  const clock = { aheadDays: 0 };
  const server = await startVaultServer(t, { clock: () => Date.now() + clock.aheadDays * daySeconds * 1000 });
  const { url, token } = server;
  const vault = createVaultClient({ url, token });
  return {
    server,
    vault,
    clock,
    async storeInCases(subject: string, numbers: readonly string[], content = randomContent(10)): Promise<string> {
      const { id } = await server.store(content, { subject });
      for (const number of numbers) await vault.addCase(id, number);
      return id;
    },
    async signInAs(role: string) {
      const { link } = await createStaffClient({ url, token }).invite(`P. ${role.slice(0, 4)}`, [role]);
      return createVaultClient({ url, fetch: (await acceptLink(url, link)).fetch });
    },
  };
}

test("a case's hold covers a later exhibit with its sidecar and proof, and is lifted only on the case", async (t) => {
  const { server, vault, storeInCases } = await startOffice(t);
  await vault.setCase("42");
  await vault.setCase("42", { isOpen: false });
  assert.deepEqual((await vault.holdCase("042", "order 7", "suit")).holds, ["order 7"]);

  const video = await storeInCases("unit-1/A.MP4", ["42"]);
  const sidecar = await storeInCases("unit-1/A.SRT", [], sampleSubtitles());
  const proof = await server.store(randomContent(10), { subject: "unit-1/A.MP4.proof", type: "application/cose" });
  for (const id of [video, sidecar, proof.id]) {
    await assert.rejects(vault.erase(id, "order 9", "sealed"), /A legal hold prevents erasure: order 7/);
    await assert.rejects(vault.release(id, "order 7", "settled"), /on the whole case/);
  }

  await vault.removeCase(sidecar, "42");
  await vault.releaseCase("42", "order 7", "settled");
  assert.equal((await vault.releaseCase("42", "order 7", "again")).holds, undefined);
  await assert.rejects(vault.erase(video, "order 9", "sealed"), /order 7/, "it left the case while that was held");
  await vault.release(video, "order 7", "settled");
  assert.equal((await vault.erase(video, "order 9", "sealed")).state, "erased");
});

test("a case's hold and a longer period each cancel an approved disposal, even if they end within the week", async (t) => {
  const { vault, clock, storeInCases } = await startOffice(t);
  const [filed, moved] = [await storeInCases("A", ["42"]), await storeInCases("B", [])];
  const unfiled = await storeInCases("C", []);
  await vault.setCase("42", { isOpen: false });
  for (const id of [filed, moved, unfiled]) await vault.approveDisposal(id, "schedule 4");

  await vault.holdCase("42", "order 7", "suit");
  await vault.addCase(moved, "42");
  await vault.releaseCase("42", "order 7", "settled");
  for (const id of [filed, moved]) assert.equal((await vault.object(id)).disposalAt, undefined);

  await vault.setRecordClass({ name: "general", retention: 730 * daySeconds });
  assert.equal((await vault.object(unfiled)).disposalAt, undefined, "no page may announce the erasure");
  for (const disposal of ["approved", "due"] as const) assert.deepEqual((await vault.find({ disposal })).objects, []);
  await vault.sweep();
  await vault.setRecordClass({ name: "general", retention: 0 });
  clock.aheadDays = 8;
  await vault.sweep();
  assert.equal((await vault.object(unfiled)).state, "whole");
});

test("an original is kept for a redacted copy that has a longer period in the same class", async (t) => {
  const { vault, clock, storeInCases } = await startOffice(t);
  const [original, edited] = [await storeInCases("A", []), await storeInCases("B", [])];
  await vault.setRecordClass({ name: "general", retention: 20 * daySeconds });
  await vault.fileRedactedCopy(original, { file: edited, reason: "a minor", purpose: "discovery" });
  await vault.reclassify(edited, "general", "new schedule");
  await vault.setRecordClass({ name: "general", retention: 0 });

  await assert.rejects(vault.erase(original, "order 9", "sealed"), /needed to check its redacted copy/);
  await assert.rejects(vault.erase(edited, "order 9", "sealed"), /retention period is not over/);
  clock.aheadDays = 21;
  assert.equal((await vault.erase(original, "order 9", "sealed")).state, "erased");
});

test("a case is listed as partly held until the order is placed on the case", async (t) => {
  const { vault, storeInCases } = await startOffice(t);
  await vault.hold(await storeInCases("A", ["42"]), "order 7", "suit");
  await storeInCases("B", ["43"]);
  const listPartlyHeld = async () =>
    (await vault.cases({ isPartlyHeld: true })).cases.map(({ number, partialHolds }) => [number, partialHolds]);

  assert.deepEqual(await listPartlyHeld(), [["42", ["order 7"]]]);
  await vault.holdCase("42", "order 7", "suit");
  assert.deepEqual(await listPartlyHeld(), []);
});

test("a hold on a case refuses an unknown case, an unknown order and the vault's own orders", async (t) => {
  const { vault } = await startOffice(t);
  await vault.setCase("42");
  await vault.setCase("42", { isOpen: false });

  await assert.rejects(vault.holdCase("24", "order 7", "suit"), { code: "NOT_FOUND" });
  await assert.rejects(vault.releaseCase("42", "order 8", "settled"), { code: "NOT_FOUND" });
  for (const order of ["", "a\nb", "case closed", `filed in case ${"a".repeat(26)}`])
    for (const change of [vault.holdCase, vault.releaseCase])
      await assert.rejects(change("42", order, "suit"), { code: "MALFORMED_REQUEST" }, order);
  assert.deepEqual(
    (await vault.cases()).cases.map(({ number, isOpen, holds }) => [number, isOpen, holds]),
    [["42", false, undefined]],
  );
});

test("somebody who has one case holds only that case, and sees no hold or copy of another", async (t) => {
  const { vault, storeInCases, signInAs } = await startOffice(t);
  const content = randomContent(10);
  const shared = await storeInCases("A", ["42", "secret 9"], content);
  const twin = await storeInCases("B", ["42"], content);
  await storeInCases("secret copy", ["secret 9"], content);
  await vault.holdCase("secret 9", "secret order", "suit");
  const [custodian, reader] = [await signInAs("custodian:42"), await signInAs("reader")];

  await custodian.holdCase("42", "order 7", "suit");
  const seen = await custodian.object(shared, { withCopies: true });
  assert.deepEqual([seen.holds, seen.caseHolds], [["order 7", "Withheld"], ["order 7"]]);
  assert.deepEqual(seen.remaining, { copies: [{ id: twin, subject: "B", relation: "same" }], isComplete: true });
  assert.doesNotMatch(JSON.stringify([seen, await custodian.cases()]), /secret/);

  const forbidden = { code: "POLICY_FORBIDDEN" };
  for (const number of ["secret 9", "no such case"])
    await assert.rejects(custodian.releaseCase(number, "secret order", "curious"), forbidden);
  await assert.rejects(custodian.release(shared, "secret order", "curious"), { code: "NOT_FOUND" });
  await assert.rejects(custodian.cases({ isPartlyHeld: true }), forbidden);
  await assert.rejects(reader.holdCase("42", "order 8", "suit"), forbidden);
  await assert.rejects(reader.releaseCase("42", "order 7", "settled"), forbidden);
});
