import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { openRegisterStore } from "../register-store.ts";
import { listApplications, listWaiting } from "./application-queries.ts";

test("an application that was on its way to the ledger at the upgrade becomes submitted, and keeps its priority", async (t) => {
  const data = temporaryFolder(t);
  await (await openRegisterStore(filesIn(data), { version: 2 })).close();
  const old = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  const insert = old.prepare("INSERT INTO applications VALUES ('land', ?, '1', 0, x'00', '[]', ?, ?)");
  const sentence = "The ledger has not taken the step yet.";
  insert.run(1, "waiting", sentence);
  insert.run(2, "waiting", "Still to approve: officer.");
  insert.run(3, "refused", sentence); // a person who refuses an application can type the same sentence
  old.close();

  const store = await openRegisterStore(filesIn(data));
  t.after(() => store.close());
  const all = await listApplications(store, "land", {}, 10);
  assert.deepEqual(
    all.map(({ number, state, reasonCode }) => [number, state, reasonCode]),
    [
      [3, "refused", "UNKNOWN"],
      [2, "waiting", "UNKNOWN"],
      [1, "submitted", "ALLOWED"],
    ],
  );
  const pending = [
    await listWaiting(store, "land", ["1"]),
    await listApplications(store, "land", { state: "waiting" }, 10),
  ];
  assert.deepEqual(
    pending.map((list) => list.length),
    [2, 2],
  );
});
