// Stored archives: who can read them, and when they go.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createSealedStore } from "../../../../notary/src/log/state/sealed-collection.ts";
import { override } from "../../../../server/test-kit/bare-features.ts";
import { openDisclosureFixture, sampleArchive } from "../../../test-kit/disclosure-fixture.ts";
import { packageRows } from "../disclosure-collections.ts";
import { createArchiveStore } from "./archive-store.ts";

test("a stored archive", async (t) => {
  const { deps, clock } = await openDisclosureFixture(t);
  const shelf = createArchiveStore(deps);
  const rows = createSealedStore(packageRows, deps.access.sources);
  const kindsOf = async (id: string) => (await rows.find({ id })).map(({ kind }) => kind).sort();
  const later = clock.now + 1000;
  async function addAllKinds(id: string, expiresAt: number): Promise<void> {
    for (const kind of ["export", "disclosure"] as const) await shelf.put(kind, sampleArchive(id), expiresAt);
    for (const kind of ["passkey", "guess 1"]) await rows.add({ id, kind, expires_at: expiresAt, content: "" });
  }

  await t.test("is encrypted, and is found only under its own kind", async () => {
    const archive = sampleArchive("secret", "Detective Ruiz");
    await shelf.put("export", archive, later);
    assert.deepEqual(
      [await shelf.get("export", "secret"), await shelf.get("disclosure", "secret")],
      [archive, undefined],
    );
    assert.doesNotMatch(JSON.stringify(await rows.find({ id: "secret" })), /Detective Ruiz|index\.html/);
  });

  await t.test("is never replaced", async () => {
    for (const by of ["Ana", "Ben"]) await shelf.put("export", sampleArchive("twice", by), later);
    assert.equal((await shelf.get("export", "twice"))?.by, "Ana");
  });

  await t.test("that cannot be written is an error", async () => {
    const sources = override(deps.access.sources, {
      seal: () => Promise.reject(new AttestryError("UNAVAILABLE_KEYS")),
    });
    const failing = createArchiveStore({ ...deps, access: { ...deps.access, sources } });
    await assert.rejects(failing.put("export", sampleArchive("lost"), later), { code: "UNAVAILABLE_KEYS" });
  });

  await t.test("is not served from the second of its expiry, not even from memory", async () => {
    await shelf.put("export", sampleArchive("brief"), clock.now + 1);
    assert.ok(await shelf.get("export", "brief"));
    clock.now += 1;
    assert.equal(await shelf.get("export", "brief"), undefined);
  });

  await t.test("is removed with its passkey, from memory too, and takes nothing else along", async () => {
    for (const id of ["removed", "kept"]) await addAllKinds(id, later);
    assert.ok(await shelf.get("disclosure", "removed"));
    await shelf.remove("removed");
    assert.equal(await shelf.get("disclosure", "removed"), undefined);
    assert.deepEqual([await kindsOf("removed"), (await kindsOf("kept")).length], [["export", "guess 1"], 4]);
  });

  await t.test("is swept when it has expired, unless it belongs to a disclosure", async () => {
    await addAllKinds("expired", clock.now);
    await addAllKinds("current", clock.now + 1);
    await shelf.removeExpired();
    assert.deepEqual([await kindsOf("expired"), (await kindsOf("current")).length], [["disclosure", "passkey"], 4]);
  });

  await t.test("stays decrypted in memory only until four others were read", async () => {
    const [reader, ids] = [createArchiveStore(deps), [..."abcde"]];
    for (const id of ids) {
      await shelf.put("disclosure", sampleArchive(id), later);
      await reader.get("disclosure", id);
      await shelf.remove(id);
    }
    const inMemory = await Array.fromAsync(ids, async (id) => (await reader.get("disclosure", id))?.list.id);
    assert.deepEqual(inMemory, [undefined, ..."bcde"]);
  });

  await t.test("is not trusted once a column of its row was edited", () => {
    const row = { id: "id", kind: "passkey", expires_at: 1, content: "key" };
    for (const edit of [{ id: "other" }, { kind: "export" }, { expires_at: 2 }, { content: "other" }])
      assert.notDeepEqual(packageRows.content({ ...row, ...edit }), packageRows.content(row));
  });
});
