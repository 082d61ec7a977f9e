// Changes a witness's database in at least ten ways, one at a time, and checks that the audit reports each change.
import assert from "node:assert/strict";
import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { dataFolder } from "../../../../../platform/src/folder/data-folder.ts";
import { replaceLogKeys } from "../../../../../server/src/app/keys/replace-log-keys.ts";
import { startTestServer, temporaryFolder } from "../../../../../server/test-kit/notary.ts";
import { deleted, ofFile, pageOverwritten, testTamperings } from "../../../../../server/test-kit/tampering.ts";
import { startWitness } from "../start-witness.ts";
import { auditWitness } from "./audit-witness.ts";

test("the audit names each kind of tampering in a witness's folder", async (t) => {
  const [data, older] = [temporaryFolder(t), join(temporaryFolder(t), "witness.db")];
  const first = await startTestServer(t);
  await first.close();
  const options = { data, port: 0, logs: first.notary.verifierKeys };
  async function cosign(): Promise<void> {
    const { url, witness, close } = await startWitness(options);
    const witnesses = [{ url, verifierKeys: witness.verifierKeys.map(({ text }) => text) }];
    const server = await startTestServer(t, { data: first.data, witnesses, witnessWait: 60_000 });
    await server.batch([await server.issuer.statement()]);
    await server.close();
    await close();
  }
  await cosign();
  copyFileSync(join(data, "witness.db"), older);
  await replaceLogKeys({ data: first.data });
  await cosign();

  const putBack = (path: string): void => copyFileSync(older, path);
  const lowered = (path: string): void => writeFileSync(path, readFileSync(path, "utf8").replace(":3,", ":1,"));
  const otherKeys = /keys of \S+ in witness\.db are not those/;
  await testTamperings(t, data, {
    "witness.db": [
      ["UPDATE heads SET size = 9", /has size 3, and is stored with 9/],
      ["UPDATE heads SET root_hash = zeroblob(32)", /stored with another root hash/],
      [
        "UPDATE heads SET size = 9, note = replace(note, char(10, 51, 10), char(10, 57, 10))",
        /not one that the witness cosigned/,
      ],
      [
        "UPDATE heads SET note = substr(note, 1, length(note) - 20) || 'AAAAAAAAAAAAAAAAAAA' || char(10)",
        /not one that/,
      ],
      ["UPDATE heads SET note = ''", /not one that the witness cosigned/],
      ["INSERT INTO heads SELECT 'log.example', size, root_hash, note FROM heads", /of log\.example .* It is of /],
      ["DELETE FROM heads", /had cosigned size 3 .* has nothing of it/],
      [putBack, /had cosigned size 3 .* has size 1/],
      ["DELETE FROM log_keys", otherKeys],
      ["UPDATE log_keys SET history = json_set(history, '$.verifierKeys[0]', 'a+thief')", otherKeys],
      ["UPDATE log_keys SET history = 'no JSON'", otherKeys],
      ["ALTER TABLE heads DROP COLUMN note", /its tables are not those/],
      [deleted, /witness\.db is missing/],
      [pageOverwritten, /witness\.db is damaged/],
      ...ofFile("witness.db", "heads"),
    ],
    "witness.mark": [[lowered, /witness\.mark .* is not signed by the witness/]],
  });

  await t.test("a witness with an older database does not start; one without a mark does, and writes it", async () => {
    const startAndStop = async (): Promise<void> => (await startWitness(options)).close();
    putBack(join(data, "witness.db"));
    await assert.rejects(startAndStop, { code: "FATAL_CORRUPT", message: /had cosigned size 3/ });
    rmSync(join(data, "witness.mark"));
    assert.match(String((await auditWitness(dataFolder(data))).unknown), /there is no witness\.mark/);
    await startAndStop();
    const { findings, unknown } = await auditWitness(dataFolder(data));
    assert.deepEqual([findings, unknown], [[], []]);
  });
});
