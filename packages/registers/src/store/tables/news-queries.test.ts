// Needs a process of its own: it counts every query of the process.
import assert from "node:assert/strict";
import { test } from "node:test";
import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { openTables } from "../../../../platform/src/db/open-tables.ts";
import { countReads } from "../../../../server/test-kit/growth/count-reads.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { listNews } from "./news-queries.ts";
import { type RegisterTables, registersSchema } from "./register-schema.ts";

const count = 1000;

test("a page of news passes over no other news, once the tables are migrated", async (t) => {
  const storage = filesIn(temporaryFolder(t));
  const withoutIndex = { ...registersSchema, migrations: registersSchema.migrations.slice(0, 7) };
  const earlier = await openTables<RegisterTables>(storage, withoutIndex);
  const news = Array.from({ length: count }, (_, offset) => offset + 1).map((id) => ({
    id,
    register: "land",
    record: `T${id}`,
    application: id,
    state: "registered",
    reason: "",
    time: id,
  }));
  await earlier.db.insertInto("news").values(news).execute();
  await earlier.close();

  async function readPage(record: string | undefined, readOnly: boolean) {
    const tables = await openTables<RegisterTables>(storage, registersSchema, { readOnly });
    const ids: number[] = [];
    const { steps } = await countReads(async () =>
      ids.push(...(await listNews(tables, "land", { record }, 2)).map(({ id }) => id)),
    ).finally(tables.close);
    return { ids, passesOverOthers: steps > count };
  }
  assert.deepEqual(await readPage(undefined, true), { ids: [1000, 999], passesOverOthers: true });
  assert.deepEqual(await readPage(undefined, false), { ids: [1000, 999], passesOverOthers: false });
  assert.deepEqual(await readPage("T7", false), { ids: [7], passesOverOthers: false });
});
