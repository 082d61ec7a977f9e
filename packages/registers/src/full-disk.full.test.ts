// The disk fills up at each commit of a request in turn. Once there is room, the same request finishes the work.
import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import type { ApplicationState } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { findingsOf } from "../../server/test-kit/backup.ts";
import { createPerson, startRegister } from "../test-kit/register.ts";

/** Calls `use` with 0, 1, 2, … until `attempt` succeeds with room for that many commits of registers and vault. */
async function atEachCommit(
  t: TestContext,
  use: (attempt: (request: () => Promise<unknown>) => Promise<void>) => Promise<void>,
): Promise<void> {
  const { exec } = DatabaseSync.prototype;
  let room = Number.POSITIVE_INFINITY;
  const mocked = t.mock.method(DatabaseSync.prototype, "exec", function (this: DatabaseSync, sql: string) {
    if (sql === "COMMIT" && /(registers|vault)\.db$/.test(this.location() ?? "") && room-- <= 0)
      throw Object.assign(new Error("database or disk is full"), { code: "ERR_SQLITE_ERROR", errcode: 13 });
    exec.call(this, sql);
  });
  let commits = 0;
  for (let isDone = false; !isDone; commits++)
    await use(async (request) => {
      room = commits;
      try {
        await request();
        isDone = true;
      } catch (error) {
        assert.equal((error as { code?: string }).code, "UNAVAILABLE_STORAGE");
      }
      room = Number.POSITIVE_INFINITY;
    });
  mocked.mock.restore();
  assert.ok(commits > 2, "the disk was full at more than one point");
}

test("the office works on after a full disk, and nothing is lost or doubled", async (t) => {
  let ahead = 0;
  const stage = await startRegister(t, { clock: () => Date.now() + ahead });
  const { server, registrar, officer, approve } = stage;
  let titles = 0;
  /** The sale of a new title, which lacks only the officer's approval. */
  async function sale(): Promise<ApplicationState> {
    const [record, seller, buyer] = [String(++titles), createPerson(), createPerson()];
    const holders = [{ name: "A. Moreau", key: seller.party, share: [1, 1] as const }];
    await registrar.importRecords("land", { records: [{ number: record, holders }] });
    const [from, to] = [{ party: seller.party }, { party: buyer.party }];
    const change: Change[] = [{ verb: "move", from, to, share: [1, 1] }];
    return stage.apply({ record, name: "transfer", change }, seller, buyer);
  }
  const { application } = await sale();

  await t.test("a sale is registered once, and its record is never taken for damaged", (t) =>
    atEachCommit(t, async (attempt) => {
      const lodged = await sale();
      await attempt(() => approve(lodged, officer));
      await approve(lodged, officer).catch((error) => assert.equal(error.code, "CONFLICT_EXISTS"));
      assert.equal((await registrar.record("land", lodged.record)).version, 2);
    }),
  );

  await t.test("a request for more is made once, and again only as a reminder a day later", async (t) => {
    const ask = async (text: string) => (await registrar.ask("land", application, text)).requests?.length;
    let asked = 0;
    await atEachCommit(t, async (attempt) => {
      const text = `survey ${++asked}`;
      await attempt(() => ask(text));
      assert.equal(await ask(text), asked);
    });
    ahead = 24 * 3600_000;
    assert.equal(await ask(`survey ${asked}`), asked + 1);
  });

  await t.test("the vault has each document once, and only those that the application refers to", async (t) => {
    const add = (text: string) => registrar.addDocument("land", application, encodeUtf8(text), "deed.pdf");
    let added = 0;
    await atEachCommit(t, async (attempt) => {
      const text = `deed ${++added}`;
      await attempt(() => add(text));
      await add(text);
    });
    await Promise.all([add("sent twice"), add("sent twice")]);
    const { register } = server.notary;
    const refusing = t.mock.method(server.notary, "register", async (...given: Parameters<typeof register>) => {
      refusing.mock.restore();
      await registrar.refuse("land", application, "during the upload");
      return register(...given);
    });
    await add("sent as the application is refused");
    assert.equal((await registrar.application("land", application)).state, "refused");
    const documents = await registrar.documents("land", application);
    assert.equal(documents.length, added + 2);
    // Stored files would not list a document that no record has claimed.
    using db = new DatabaseSync(`${server.data}/vault.db`, { readOnly: true });
    const objects = db.prepare("SELECT id FROM vault_object").all();
    assert.deepEqual(objects.map(({ id }) => id).sort(), documents.map(({ object }) => object).sort());
  });

  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});
