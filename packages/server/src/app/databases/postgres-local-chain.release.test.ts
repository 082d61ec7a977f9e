// Two notaries of one database, each with the local chain that `attestry up` starts by default.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { pino } from "pino";
import { localLedger } from "../../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { awaitLedger } from "../../../../registers/test-kit/register-sale.ts";
import { folderWithKeysOf } from "../../../test-kit/notary.contract.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";

const postgres = postgresForTests();

test("another notary's local chain takes over the anchors, but no register", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const optionsFor = (data: string) => {
    const anchoring = [localLedger({ folder: join(data, "ledger"), everyMs: 200 })];
    return { database, data, anchoring, ledgerRegisters: ["land"] };
  };
  const first = await startTestServer(t, optionsFor(temporaryFolder(t)));
  await awaitLedger(first.url);
  const { hash } = await createRegisterClient({ url: first.url }).rules("land");
  const errors: string[] = [];
  const logger = pino({ level: "error" }, { write: (line) => void errors.push(line) });
  const second = await startTestServer(t, { ...optionsFor(folderWithKeysOf(t, first.data)), logger });
  const rulesNow = async (): Promise<string> => (await createRegisterClient({ url: second.url }).rules("land")).hash;
  await waitUntil(async () => errors.length > 0 || (await rulesNow()) !== hash);
  assert.match(errors.join(), /on another notary's local chain/);

  await first.close();
  await second.batch([await second.issuer.statement()]);
  const { size } = second.notary.status.head;
  await waitUntil(() => (second.notary.status.anchoring.places[0]?.newestFinal?.size ?? 0) >= size);
  assert.equal(await rulesNow(), hash);
});
