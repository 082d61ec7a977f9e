import { testSigner } from "../../../../../core/test-kit/log.ts";
import { testCases } from "../../../../test-kit/cases.ts";
import { openKeysDatabase } from "../../../../test-kit/keys-database.ts";
import { emptyBundle } from "./key-bundle.ts";
import { createKeysRow, decryptRow, encryptRow } from "./keys-row.ts";

const rowOf = (seal: string) => ({ name: "shared keys", content: "", seal });

testCases(
  "the row is replaced",
  async ({ stored, seen }: { stored?: string; seen?: string }, t) => {
    const row = createKeysRow(openKeysDatabase(t).database);
    if (stored) await row.replace(undefined, rowOf(stored));
    return { isReplaced: await row.replace(seen ? rowOf(seen) : undefined, rowOf("new")), seal: await row.readSeal() };
  },
  {
    "if there is still none": [{}, { isReplaced: true, seal: "new" }],
    "if it is as it was seen": [
      { stored: "a", seen: "a" },
      { isReplaced: true, seal: "new" },
    ],
    "not if another notary has made it": [{ stored: "b" }, { isReplaced: false, seal: "b" }],
    "not if another notary has changed it": [
      { stored: "b", seen: "a" },
      { isReplaced: false, seal: "b" },
    ],
    "not if it was deleted": [{ seen: "a" }, { isReplaced: false, seal: undefined }],
  },
);

const [key, otherKey] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)];
const row = await encryptRow({ revision: 7, bundle: emptyBundle }, key, testSigner());

testCases(
  "the row opens",
  ({ content = row.content, keys = [otherKey, key] }: { content?: string; keys?: Uint8Array[] }) =>
    decryptRow({ ...row, content }, keys)?.revision,
  {
    "with its key": [{}, 7],
    "with no other": [{ keys: [otherKey] }, undefined],
    "not with a raised revision": [{ content: row.content.replace('"revision":7', '"revision":8') }, undefined],
    "not if it is malformed": [{ content: "{" }, undefined],
  },
);
