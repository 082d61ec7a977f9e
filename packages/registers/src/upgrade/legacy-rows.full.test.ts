import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { concatBytes, encodeBase64, encodeUtf8 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { digestOf } from "../../../notary/src/log/state/item-facts.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { openOrCreateSigner } from "../../../platform/src/keys/file-signer.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { createPerson, startRegister } from "../../test-kit/register.ts";
import { fromApplicationRow } from "../store/tables/application-rows.ts";

test("the upgrade renews the seals of 0.2.0, but not that of an edited application", async (t) => {
  const { server, apply, ownTitle } = await startRegister(t);
  const [{ data }, owner] = [server, createPerson()];
  await ownTitle("1", owner);
  const lodge = async (): Promise<number> => {
    const change: Change[] = [
      { verb: "move", from: { party: owner.party }, to: { party: createPerson().party }, share: [1, 1] },
    ];
    return (await apply({ record: "1", name: "transfer", change })).application;
  };
  const [intact, edited] = [await lodge(), await lodge()];
  await server.close();

  const signer = await openOrCreateSigner(dataFolder(data).custodyKey, {});
  using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  const sealOf = (number: number) =>
    database.prepare("SELECT * FROM applications WHERE number = ?").get(number)?.["seal"];
  for (const row of database.prepare("SELECT * FROM applications WHERE seal <> ''").all()) {
    const signed = concatBytes(
      encodeUtf8("attestry received application 1\n"),
      digestOf(fromApplicationRow(row as never)),
    );
    const update = database.prepare("UPDATE applications SET seal = ? WHERE number = ?");
    update.run(encodeBase64(await signer.sign(signed)), Number(row["number"]));
  }
  assert.deepEqual(await findingsOf({ data }), [], "before the upgrade");
  database.exec(`UPDATE applications SET time = time - 1 WHERE number = ${edited}`);
  const before = sealOf(edited);

  const again = await startTestServer(t, { data });
  const client = createRegisterClient({ url: again.url, token: again.token });
  assert.equal((await client.application("land", intact)).state, "received");
  await assert.rejects(client.application("land", edited), { code: "UNAVAILABLE_MISMATCH" });
  await again.close();
  assert.equal(sealOf(edited), before);
  assert.match(
    String(await findingsOf({ data })),
    new RegExp(`^[^\n]*applications \\(register land, number ${edited}\\)`),
  );
});
