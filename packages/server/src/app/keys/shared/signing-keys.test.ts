import assert from "node:assert/strict";
import { cpSync, globSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { openLogKeys } from "../../../../../notary/src/log/head-signer.ts";
import { keyChangesFileName } from "../../../../../notary/src/log/key-change-files.ts";
import type { LogStore } from "../../../../../notary/src/log/store/log-store.ts";
import { openLogStore } from "../../../../../notary/src/log/store/open-log-store.ts";
import { filesIn } from "../../../../../notary/test-kit/storage.ts";
import { dataFolder } from "../../../../../platform/src/folder/data-folder.ts";
import { openOrCreatePublicKey, readPublicKey } from "../../../../../platform/src/keys/file-signer.ts";
import { readNotaryKeys, saveOwnKeys } from "../../../../../platform/src/keys/own-keys.ts";
import { testCases } from "../../../../test-kit/cases.ts";
import { replaceLogKeys } from "../replace-log-keys.ts";
import { emptyBundle } from "./key-bundle.ts";
import { loadSharingState, saveSharingState } from "./sharing-state.ts";
import {
  mergeCustodyKey,
  mergeLogKeys,
  mergeTimeStampKeys,
  readTimeStampDigest,
  type SigningKeysDeps,
} from "./signing-keys.ts";

function createDeps(t: TestContext): SigningKeysDeps {
  const folder = dataFolder(temporaryFolder(t));
  mkdirSync(folder.keys, { mode: 0o700 });
  return { folder, passphrase: undefined, keysPassphrase: undefined, isPublishing: true };
}

/** One folder has replaced the log's keys. The other is a copy from before. */
async function replaceKeys(t: TestContext, stolenSince?: Date) {
  const [newer, older] = [createDeps(t), createDeps(t)];
  await openLogKeys(newer.folder.keys, { create: true });
  await (await openLogStore(filesIn(newer.folder.folder), { origin: "log.example" })).close();
  await saveSharingState(newer.folder, {
    ...(await loadSharingState(newer.folder, undefined)),
    retiredIds: ["retired"],
  });
  cpSync(newer.folder.folder, older.folder.folder, { recursive: true });
  await replaceLogKeys({ data: newer.folder.folder, stolenSince });
  return { newer, older };
}

const withLogOf =
  ({ folder }: SigningKeysDeps) =>
  async <T>(use: (store: LogStore) => Promise<T>): Promise<T> => {
    const store = await openLogStore(filesIn(folder.folder), { readOnly: true });
    return use(store).finally(() => store.close());
  };

test("the log's next keys count only once the log has their change", async (t) => {
  const { newer, older } = await replaceKeys(t);
  const { log } = await mergeLogKeys(older, emptyBundle, withLogOf(older));
  const { log: nextLog } = await mergeLogKeys(newer, { ...emptyBundle, log }, withLogOf(newer));
  assert.equal(nextLog?.generation, 1);
  const bundle = { ...emptyBundle, log, nextLog };
  assert.deepEqual(await mergeLogKeys(older, bundle, withLogOf(older)), { log, nextLog });
  const ahead = await mergeLogKeys(older, { ...emptyBundle, log: nextLog }, withLogOf(older));
  assert.deepEqual(ahead.log, nextLog, "an older folder does not overwrite newer shared keys");
  assert.deepEqual(globSync("*.next", { cwd: older.folder.keys }), []);
  assert.deepEqual(await mergeLogKeys(older, bundle, withLogOf(newer)), { log: nextLog, nextLog: undefined });
});

test("the log's keys are replaced neither by themselves nor by those of a rolled-back row", async (t) => {
  const { newer } = await replaceKeys(t);
  const bundle = { ...emptyBundle, ...(await mergeLogKeys(newer, emptyBundle, withLogOf(newer))) };
  await mergeLogKeys(newer, bundle, () => assert.fail("the same keys are imported again"));
  await replaceLogKeys({ data: newer.folder.folder });
  assert.equal((await mergeLogKeys(newer, bundle, withLogOf(newer))).log?.generation, 2);
});

testCases(
  "a folder takes later keys of the log",
  async (changes: Record<string, string>, t) => {
    const { newer, older } = await replaceKeys(t);
    const { log = assert.fail() } = await mergeLogKeys(newer, emptyBundle, withLogOf(newer));
    const bundle = { ...emptyBundle, log: { ...log, files: { ...log.files, ...changes } } };
    await mergeLogKeys(older, bundle, withLogOf(newer));
    return (await mergeLogKeys(older, emptyBundle, withLogOf(newer))).log?.generation === log.generation;
  },
  { "with their change": [{}, true], "not without it": [{ [keyChangesFileName]: "" }, false] },
);

test("no private key is read unless it is to be shared", async (t) => {
  const deps = { ...createDeps(t), isPublishing: false };
  await openLogKeys(deps.folder.keys, { create: true });
  await openOrCreatePublicKey(deps.folder.custodyKey, {});
  writeFileSync(join(deps.folder.keys, "tsa-certificates.pem"), "own");
  assert.equal((await mergeLogKeys(deps, emptyBundle, withLogOf(deps))).log, undefined);
  assert.equal(await mergeCustodyKey(deps, undefined), undefined);
  assert.equal((await mergeTimeStampKeys(deps, undefined, undefined)).shared, undefined);
});

testCases(
  "the secret of the shared keys",
  async (stolenSince: Date | undefined, t) => {
    const { newer, older } = await replaceKeys(t, stolenSince);
    const { secret, retiredIds } = await loadSharingState(newer.folder, undefined);
    return { isKept: secret === (await loadSharingState(older.folder, undefined)).secret, retiredIds };
  },
  {
    "outlasts a planned change of the log's keys": [undefined, { isKept: true, retiredIds: ["retired"] }],
    "is replaced after a theft": [new Date(1000), { isKept: false, retiredIds: ["retired"] }],
  },
);

test("a replaced key of the notary does not come back, and the other notaries take the new one", async (t) => {
  const [first, second] = [createDeps(t), createDeps(t)];
  await saveOwnKeys(first.folder, [await openOrCreatePublicKey(first.folder.custodyKey, {})]);
  await openOrCreatePublicKey(second.folder.custodyKey, {});
  const old = await mergeCustodyKey(second, await mergeCustodyKey(first, undefined));
  rmSync(first.folder.custodyKey);
  assert.equal(await mergeCustodyKey(first, undefined), undefined, "nothing is shared without a private key");
  const { bytes } = await openOrCreatePublicKey(first.folder.custodyKey, {});
  await mergeCustodyKey(second, await mergeCustodyKey(first, old));
  assert.deepEqual((await readPublicKey(first.folder.custodyKey)).bytes, bytes);
  assert.deepEqual((await readPublicKey(second.folder.custodyKey)).bytes, bytes);
  assert.equal((await readNotaryKeys(second.folder)).length, 3, "each public key stays known");
});

const ownWins = { shared: "own", files: ["own", "own key", "replaced"] };
const sharedWins = { shared: "shared", files: ["shared", "own", "replaced"] };
testCases(
  "of two time stamp authorities",
  async (
    {
      isEdited,
      isFirst,
      ...version
    }: { generation?: number; editCount?: number; isEdited?: boolean; isFirst?: boolean },
    t,
  ) => {
    const deps = createDeps(t);
    const { keys } = deps.folder;
    const certificates = "tsa-certificates.pem";
    for (const [name, text] of Object.entries({
      [certificates]: "own",
      "tsa-root.pem": "own key",
      "tsa-until-1.crt": "replaced",
    }))
      writeFileSync(join(keys, name), text, { mode: 0o600 });
    const noted = { digest: isEdited ? "earlier" : String(await readTimeStampDigest(deps.folder)), editCount: 1 };
    const { shared } = await mergeTimeStampKeys(
      deps,
      { generation: 1, editCount: 1, files: { [certificates]: "shared" }, ...version },
      isFirst ? undefined : noted,
    );
    return {
      shared: shared?.files[certificates],
      files: readdirSync(keys)
        .sort()
        .map((name) => readFileSync(join(keys, name), "utf8")),
    };
  },
  {
    "the shared one wins a tie, and only the other's certificates are kept": [{}, sharedWins],
    "the shared one wins over one that was never shared": [{ isFirst: true, editCount: 0 }, sharedWins],
    "an operator's edit wins": [{ isEdited: true }, ownWins],
    "a later generation wins over an edit": [{ generation: 2, editCount: 0, isEdited: true }, sharedWins],
    "a rolled-back edit loses": [{ editCount: 0 }, ownWins],
    "a rolled-back generation loses": [{ generation: 0, editCount: 9 }, ownWins],
  },
);
