import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeErasure } from "@attestry/core/register";
import { loadNotaryIssuer } from "../../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../../notary/src/notary/create-notary.ts";
import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { openRegisterStore } from "../register-store.ts";
import { createSecretsKey } from "../secrets/secrets-key.ts";
import { loadRegisterState } from "./register-state.ts";

test("an erasure is announced with its record, so that what was made from its values can be dropped", async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  const now = (): number => Math.floor(Date.now() / 1000);
  await using stack = new AsyncDisposableStack();
  const notary = stack.adopt(await createNotary({ data: folder.folder }), (opened) => opened.close());
  const store = stack.adopt(await openRegisterStore(filesIn(folder.folder)), (opened) => opened.close());
  const changes: string[] = [];
  const hash = "1".repeat(64);
  const state = await loadRegisterState({
    store,
    issuer: await loadNotaryIssuer({ notary, path: folder.custodyKey, now }),
    secretsKey: createSecretsKey({ folder }, store),
    blindingPath: folder.registersBlinding,
    notaryParty: hash,
    passkeyOrigin: undefined,
    onRecordChanged: (register, number) => changes.push(`${register} ${number}`),
    now,
  });
  const erasure = encodeErasure({ register: "land", record: "7", digests: [hash], order: hash, time: now() });
  await state.transact((tx) => tx.eraseValues(erasure));
  assert.deepEqual(changes, ["land 7"]);
});
