// Nothing is logged whose rows some database could not store. These tests run on SQLite, which has no widths of its own.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { accessSchema } from "../../../../notary/src/access/access-schema.ts";
import { invitationRows } from "../../../../notary/src/access/collections/sealed-rows.ts";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import { createDerivedStore } from "../../../../notary/src/log/state/derived-collection.ts";
import { createDraft } from "../../../../notary/src/log/state/item-draft.ts";
import { factNameOf } from "../../../../notary/src/log/state/item-facts.ts";
import { createSealedStore } from "../../../../notary/src/log/state/sealed-collection.ts";
import { type ItemValues, loadItemStorage } from "../../../../registers/src/store/tables/item-kinds.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { send } from "../../../test-kit/http/programs.ts";
import { startTestServer, type TestServer } from "../../../test-kit/notary.ts";
import { listTextColumns } from "../../../test-kit/postgres/sql-server-widths.ts";
import { allStatements } from "../../../test-kit/sqlserver/statements.ts";
import { withoutWidths } from "../../../test-kit/widths.ts";
import { webhookRows } from "../../features/api-clients/api-client-collections.ts";

const tooLong = { code: "MALFORMED_REQUEST", message: /too long to be stored/ };
// Backdated, since an audit waits for actions from the last few seconds.
const start = (t: TestContext) => startTestServer(t, { clock: () => Date.now() - 30_000 });
const logSizeOf = ({ notary }: TestServer): number => notary.status.head.size;

test("the widths are those of SQL Server's tables, and every key fits its index", async () => {
  const texts = (await allStatements()).map(({ text }) => text.replaceAll('"', ""));
  const widths = new Map<string, number>();
  const keys: { table: string; columns: string[]; maxBytes: number }[] = [];
  for (const text of texts.filter((text) => /^(create|alter) /.test(text))) {
    const table = /attestry\.(\w+)/.exec(text)?.[1] ?? "";
    for (const [, column, width] of text.matchAll(/(\w+) nvarchar\((\w+)\)/g))
      if (width === "max") widths.delete(`${table}.${column}`);
      else if (table !== "part" && !widths.has(`${table}.${column}`)) widths.set(`${table}.${column}`, Number(width));
    const [, kind, columns] = /(primary key|^create .*index .*?) \(([\w, ]+)\)/.exec(text) ?? [];
    // "Maximum capacity specifications for SQL Server"
    if (columns) keys.push({ table, columns: columns.split(", "), maxBytes: kind === "primary key" ? 900 : 1700 });
  }
  const declared = (await listTextColumns()).map(({ table, column, width }) => [`${table}.${column}`, width] as const);
  assert.deepEqual(new Map(declared), widths);
  const bytesOf = (name: string): number => 2 * (widths.get(name) ?? 16); // at most a digest
  const tooWide = keys.filter(
    ({ table, columns, maxBytes }) =>
      columns.reduce((sum, column) => sum + bytesOf(`${table}.${column}`), 0) > maxBytes,
  );
  assert.ok(keys.length > 50);
  // An anchor's row is no event. docs/set-up/storage.md#postgresql states its limit.
  assert.deepEqual(
    tooWide.map(({ table }) => table),
    ["anchor"],
  );
});

test("a certificate's name that is too wide is refused before anything is logged; an emoji counts twice", async (t) => {
  const server = await start(t);
  const add = (certificate: string) =>
    send(server, "tokens", { name: "a", roles: ["reader"], certificate }, server.token);
  const size = logSizeOf(server);
  const { http, detail } = await add(`CN=${"😀".repeat(255)}`);
  assert.deepEqual([http, logSizeOf(server)], [400, size]);
  assert.match(detail, /credentials.key holds 512 characters, and the value has 513/);
  assert.equal((await add(`CN=a${"😀".repeat(254)}`)).http, 200);
});

test("a derived row is checked before its action, but one that is already wider can change and end", async (t) => {
  const server = await start(t);
  const rows = createDerivedStore(webhookRows, server.access.sources);
  const hook = { program: "a", id: "1", url: "u".repeat(2000), events: "e".repeat(513), since: 1 };
  const perform = async (change: ReturnType<typeof rows.preparePut>) =>
    server.access.actions.perform(localPrincipal, { action: "webhook-set", facts: {}, ...(await change) });
  const size = logSizeOf(server);
  await assert.rejects(perform(rows.preparePut(hook)), tooLong);
  assert.equal(logSizeOf(server), size);

  await withoutWidths(accessSchema, () => perform(rows.preparePut(hook)));
  await perform(rows.preparePut({ ...hook, since: 2 }));
  assert.deepEqual(await rows.read({ program: "a" }), { ...hook, since: 2 });
  assert.deepEqual(await findingsOf({ data: server.data }), []);
  await assert.rejects(perform(rows.preparePut({ ...hook, events: "f".repeat(513) })), tooLong);
  await perform(rows.prepareRemove({ program: "a" }));
});

test("a sealed row is checked too", async (t) => {
  const { access } = await start(t);
  const row = { key: "k", name: "n".repeat(129), by: "b", kind: "local", expires_at: 1 };
  await assert.rejects(createSealedStore(invitationRows, access.sources).add(row), tooLong);
});

test("a register's item is checked when it is drafted, but may keep a wider value that it has", async () => {
  const item = { kind: "subscription", register: "land", id: "1" } as const;
  const following = (...records: string[]) => ({
    id: "1",
    url: "",
    time: 1,
    followed: records.map((record) => ({ record, afterNumber: 0 })),
  });
  const wide = "🏠".repeat(65);
  const readSet = new Map([[factNameOf(item), { fact: { name: factNameOf(item) }, value: following(wide) }]]);
  const facts = { nextVersion: () => ({}) };
  const draft = createDraft<ItemValues>({} as never, readSet as never, facts as never, await loadItemStorage());
  assert.throws(() => draft.set(item, following(wide, "a".repeat(129))), tooLong);
  assert.deepEqual(draft.takeChanges(), { changes: [], facts: [] });
  draft.set(item, following(wide, "a".repeat(128)));
  assert.equal(draft.takeChanges().changes.length, 1);
});
