// Every mistake in a land register is mended on a real local chain, and the title never differs from its ledger.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256, verify } from "@attestry/core";
import { trustIn } from "../../../server/test-kit/notary.ts";
import { openCorrectionOffice } from "../../test-kit/correction-office.ts";
import { checkEveryMistake } from "../../test-kit/every-mistake.ts";

test("every mistake in land, on a ledger", async (t) => {
  const office = await openCorrectionOffice(t, ["land"], { isOnLedger: true });

  await checkEveryMistake(t, office, "land", async (record) => {
    assert.equal((await record.read()).ledger?.state, "in force");
    const { pdf, proof } = await office.admin.extract("land", record.number);
    const { verdict } = await verify({ proof, digest: sha256(pdf), trust: trustIn(office.server.notary) });
    assert.equal(verdict, "verified");
  });
  await office.audit();
});
