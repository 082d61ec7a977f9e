import assert from "node:assert/strict";
import { test } from "node:test";
import { pino } from "pino";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../notary/src/notary/create-notary.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { openRegisters } from "../open-registers.ts";
import { registrarViewer } from "../records/audience/viewer.ts";

test("during an import a search does not wait for its records to be indexed, and afterwards it does", async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  const now = () => Math.floor(Date.now() / 1000);
  await using stack = new AsyncDisposableStack();
  const notary = stack.adopt(await createNotary({ data: folder.folder }), (opened) => opened.close());
  const issuer = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
  const registers = await openRegisters({ folder, notary, issuer, now, logger: pino({ level: "silent" }) });
  stack.defer(() => registers.close());
  const birthOf = (number: number) => ({ number: `B${number}`, holders: [], fields: { name: `Child${number}` } });
  const answers: unknown[] = [];
  async function search(): Promise<void> {
    const { records, incomplete } = await registers.search("births", "Child99", registrarViewer);
    answers.push([records.length > 0, incomplete]);
  }

  await registers.importRecords("births", { records: Array.from({ length: 100 }, (_, number) => birthOf(number)) });
  await registers.importRecords("births", { records: [birthOf(100)], onBeforeCommit: search });
  await search();
  await registers.importRecords("births", { records: [birthOf(101)], onBeforeCommit: search });
  assert.deepEqual(answers, [
    [false, true],
    [true, undefined],
    [true, undefined],
  ]);
});
