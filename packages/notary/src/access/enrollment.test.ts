import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { pino } from "pino";
import { createIssuer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { filesIn } from "../../test-kit/storage.ts";
import { createIssuers } from "../log/issuers/issuers.ts";
import { openIssuerStore } from "../log/issuers/sql-issuer-store.ts";
import { recheckAfterChanges } from "./enrollment.ts";

test("all issuers' rows are checked once, within a minute after an enrollment", async (t) => {
  const store = await openIssuerStore(filesIn(temporaryFolder(t)));
  t.after(store.close);
  const issuers = await createIssuers(store, () => 1_800_000_000);
  const list = t.mock.method(store, "list");
  t.mock.timers.enable({ apis: ["setTimeout"] });
  t.after(recheckAfterChanges(issuers, pino({ enabled: false })));
  async function countChecksAfterMinute(): Promise<number> {
    t.mock.timers.tick(60_000);
    await nextTurn();
    return list.mock.callCount();
  }
  assert.equal(await countChecksAfterMinute(), 0);
  await issuers.addKey(createIssuer().signer.publicKey);
  assert.equal(await countChecksAfterMinute(), 1);
  assert.equal(await countChecksAfterMinute(), 1);
});
