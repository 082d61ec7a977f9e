// A transaction or request proves a row once, and that never lets an edited or outdated row pass.
import assert from "node:assert/strict";
import { StatementSync } from "node:sqlite";
import { test } from "node:test";
import { loadNotaryIssuer } from "../../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../../notary/src/notary/create-notary.ts";
import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { deleteRows, updateRows } from "../../../../platform/src/db/sql/simple-queries.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { openRegisterStore } from "../register-store.ts";
import { createSecretsKey } from "../secrets/secrets-key.ts";
import type { RegisterReader } from "./register-reader.ts";
import { loadRegisterState } from "./register-state.ts";
import type { RegisterWriter } from "./register-writer.ts";

const mismatch = { code: "UNAVAILABLE_MISMATCH" };

test("a row that was proved", async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  const now = (): number => Math.floor(Date.now() / 1000);
  const notary = await createNotary({ data: folder.folder });
  t.after(() => notary.close());
  const issuer = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
  const store = await openRegisterStore(filesIn(folder.folder));
  t.after(() => store.close());
  const secretsKey = createSecretsKey({ folder }, store);
  const deps = { store, issuer, secretsKey, blindingPath: folder.registersBlinding, now };
  const loadState = () => loadRegisterState({ ...deps, notaryParty: "0".repeat(64), passkeyOrigin: undefined });
  const [state, otherWriter] = [await loadState(), await loadState()];

  let application = 0;
  const write = (tx: RegisterWriter, reason: string): Promise<void> => {
    const signed = { key: "", signature: "" };
    return tx.putObjection({ register: "land", application, party: "", reason, time: 1, signed, settled: undefined });
  };
  const read = async ({ reader }: { reader: RegisterReader }): Promise<string | undefined> =>
    (await reader.listObjections("land", application))[0]?.reason;
  const setRow = (reason: string) =>
    store.writeWithoutLock((sql) => updateRows(sql, "objections", { application }, { reason }));
  const isReported = (): boolean => notary.state.mismatches.has({ kind: "objections", id: String(application) });

  /** Starts a new item, whose earlier version was proved too. */
  async function addItem(): Promise<void> {
    application += 1;
    for (const reason of ["earlier", "current"])
      await state.transact(async (tx) => {
        await write(tx, reason);
        assert.equal(await read(tx), reason);
      });
  }

  const damages = {
    edited: () => setRow("forged"),
    "rolled back": () => setRow("earlier"),
    deleted: () => store.writeWithoutLock((sql) => deleteRows(sql, "objections", { application })),
  };
  for (const [name, damage] of Object.entries(damages)) {
    await t.test(`and then ${name} is refused by the next reader, transaction and request`, async () => {
      await addItem();
      const reads = [() => read(state), () => state.transact(read), () => read(state.startRequest())];
      for (const readAgain of reads) assert.equal(await readAgain(), "current");
      await damage();
      for (const readAgain of reads) await assert.rejects(readAgain, mismatch);
    });

    await t.test(`and ${name} during a transaction is not used, and its alarm stays`, async () => {
      await addItem();
      await state.transact(async (tx) => {
        await read(tx);
        await damage();
        await assert.rejects(read(state), mismatch);
        assert.deepEqual([await read(tx), isReported()], ["current", true]);
      });
      await assert.rejects(state.transact(read), mismatch);
    });
  }

  await t.test("is refused if it is rolled back behind the transaction's own write", async () => {
    await addItem();
    await state.transact(async (tx) => {
      await write(tx, "newest");
      await setRow("current");
      await assert.rejects(read(tx), mismatch);
    });
  });

  await t.test("gives way to another's write during a request, or is refused if rolled back behind it", async () => {
    await addItem();
    const request = state.startRequest();
    await read(request);
    await otherWriter.transact((tx) => write(tx, "newer"));
    assert.deepEqual([await request.transact(read), await read(request)], ["newer", "newer"]);
    await otherWriter.transact((tx) => write(tx, "newest"));
    await setRow("newer");
    await assert.rejects(read(request), mismatch);
    await assert.rejects(request.transact(read), mismatch);
  });

  await t.test("is read once in a transaction, and once in a request with its transactions", async (t) => {
    await addItem();
    const select = t.mock.method(StatementSync.prototype, "all");
    const countReads = (): number =>
      select.mock.calls.filter((call) => (call.this as StatementSync).sourceSQL.includes('"objections"')).length;
    await state.transact(async (tx) => [await read(tx), await read(tx)]);
    assert.equal(countReads(), 1);
    const request = state.startRequest();
    await read(request);
    await request.transact(read);
    await read(request);
    assert.equal(countReads(), 2);
  });
});
