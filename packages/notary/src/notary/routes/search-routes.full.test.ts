import assert from "node:assert/strict";
import { test } from "node:test";
import type { EntryPage } from "@attestry/core/client";
import { tokenWith } from "../../../../registers/test-kit/register.ts";
import { randomContent, startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { createIssuer } from "../../../../server/test-kit/notary.ts";
import { findLoosely } from "../../log/loose-search.ts";
import { numberVariants } from "../../log/number-variants.ts";

test("a record number is tried in the spellings that offices use, but never as a different number", () => {
  for (const [typed, meant] of [
    ["2026-4711", "2026-004711"],
    ["2026-0004711", "2026-4711"],
    ["2026 – 4711\u00a0", "2026-004711"],
    ["26-cv-123", "26-CV-00123"],
    ["deed 17/2026", "Deed 0017/2026"],
    ["12-3-45", "012-003-045"],
    ["Müller 12", "Mu\u0308ller 12"],
  ] as const)
    assert.ok(numberVariants(typed).includes(meant), typed);
  for (const number of numberVariants("2026-4710")) assert.deepEqual(number.split("-").map(Number), [2026, 4710]);
  assert.ok(numberVariants("aB1-".repeat(128)).length <= 100);
});

test("the search ignores leading zeros, matches partial names, and can list custody events", async (t) => {
  const server = await startVaultServer(t);
  const names = ["https://deeds.kent.example.gov", "Kent County, Doña Ana annex", "https://court.example.gov"];
  const numbers = ["2026-004711", "2026-4711", "2026-47110", "2026-004711"];
  const made: { index: unknown; issuer: string; subject: string }[] = [];
  const signers = names.map((issuer) => ({ issuer, key: createIssuer() }));
  for (const { issuer, key } of signers) await server.notary.issuers.addKey(key.signer.publicKey, issuer);
  for (const subject of numbers) {
    for (const { issuer, key } of signers) {
      const { entries } = await server.batch([await key.statement({ issuer, subject })]);
      made.unshift({ index: entries[0]?.get("index"), issuer, subject });
    }
  }
  async function search(terms: Record<string, string>): Promise<number[]> {
    const response = await server.fetch(`/v1/search?${new URLSearchParams(terms)}`);
    const { entries, next } = (await response.json()) as EntryPage;
    return [...entries.map(({ index }) => index), ...(next ? await search({ ...terms, cursor: next }) : [])];
  }
  const those = (subject: RegExp, issuer: RegExp) =>
    made.filter((one) => subject.test(one.subject) && issuer.test(one.issuer)).map(({ index }) => index);
  for (const limit of ["1", "2", "5", "100"]) {
    assert.deepEqual(await search({ limit, subject: "2026-4711" }), those(/4711$/, /./));
    assert.deepEqual(await search({ limit, issuer: "KENT" }), those(/./, /kent/i));
    assert.deepEqual(await search({ limit, subject: "2026-4711", issuer: "dona kent" }), those(/4711$/, /Doña/));
  }
  assert.deepEqual(await search({ issuer: "nobody" }), []);

  const underRoot = { find: server.notary.find, issuers: { list: () => [{}] } };
  const { entries } = await findLoosely(underRoot, { issuer: "court", includeCustody: false, limit: 4 });
  assert.deepEqual(
    entries.map(({ index }) => index),
    those(/./, /court/),
    "names that only certificates have",
  );

  const { entryIndex, hash } = await server.store(randomContent(9), { subject: "Case 007" });
  assert.deepEqual(await search({ subject: "case 7" }), [entryIndex]);
  assert.deepEqual(await search({ subject: "case 7", custody: "true" }), [entryIndex + 1, entryIndex]);
  assert.deepEqual(
    [await search({ subject: "case 7", hash }), await search({ subject: "8", hash })],
    [[entryIndex], []],
  );

  await tokenWith(server, "auditor");
  const documents = [entryIndex, ...those(/./, /./)];
  assert.ok((await search({})).length > documents.length, "the notary's own events are listed unless one asks");
  for (const limit of ["1", "5", "100"]) assert.deepEqual(await search({ limit, housekeeping: "false" }), documents);
  assert.deepEqual(await search({ housekeeping: "false", custody: "true" }), [entryIndex + 1, ...documents]);
});
