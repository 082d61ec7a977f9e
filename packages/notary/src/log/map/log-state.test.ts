import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import { createStorage } from "../../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { createIssuer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { createNotary } from "../../notary/create-notary.ts";
import { createLogReader } from "../log-reader.ts";
import { openLogStore } from "../store/open-log-store.ts";
import { loadLogState } from "./log-state.ts";
import { createMismatchTracker } from "./mismatches.ts";

test("the map follows the log, and answers, while it is being saved", { timeout: 60_000 }, async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  await using stack = new AsyncDisposableStack();
  const notary = stack.adopt(await createNotary({ data: folder.folder }), (opened) => opened.close());
  const clerk = createIssuer();
  await notary.issuers.addKey(clerk.signer.publicKey);
  const register = async (text: string) =>
    notary.register([await clerk.statement({ digest: sha256(encodeUtf8(text)) })]);
  await register("first");
  const store = stack.adopt(await openLogStore(createStorage(folder), { readOnly: true }), (opened) => opened.close());

  const [isSigning, maySign] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  async function sign(bytes: Uint8Array): Promise<Uint8Array> {
    isSigning.resolve();
    return maySign.promise.then(() => clerk.signer.sign(bytes));
  }
  const logger = { error() {} };
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const state = await loadLogState({
    store,
    reader: createLogReader(store),
    head: () => notary.status.head,
    file: { path: join(folder.folder, "second-map"), signer: { publicKey: clerk.signer.publicKey, sign } },
    mismatches: createMismatchTracker(() => 0, logger),
    logger,
  });
  stack.defer(() => state.close());
  stack.defer(maySign.resolve);
  await state.read(() => {});
  t.mock.timers.tick(5000);
  t.mock.timers.reset();
  await isSigning.promise;

  await register("second");
  assert.equal(await state.read(() => state.coveredSize()), notary.status.head.size);
});
