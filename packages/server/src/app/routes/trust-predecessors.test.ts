/** What the notary's trust file says of the logs that it has succeeded. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { parseTrustFile, verify } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { draftTrustFile, formatTrustFile } from "@attestry/core/internal/trust-draft";
import { splitAddresses } from "../../../../core/src/trust/notary-addresses.ts";
import { startCopy } from "../../../test-kit/backup.ts";
import { randomDigest, startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { backUp } from "../backup/backup.ts";
import { restore } from "../backup/restore.ts";
import { replaceLogKeys } from "../keys/replace-log-keys.ts";

test("the published file keeps each predecessor, with its keys, its operator and an address", async (t) => {
  const first = await startTestServer(t, { origin: "log.example/1", registers: [] });
  const digest = randomDigest();
  await first.notary.register([await first.issuer.statement({ digest })]);
  const proofs = [await first.notary.proofFile(0)];
  await first.close();
  let { data } = first;
  for (const successor of ["log.example/2", "log.example/3"]) {
    const home = temporaryFolder(t);
    const location = join(home, "backup");
    await backUp({ data, location });
    data = join(home, "data");
    await restore({ data, location, successor });
    if (successor === "log.example/2") await replaceLogKeys({ data });
  }
  async function readPublished(): Promise<string> {
    const { url, notary, close } = await startCopy(t, { data, publicUrl: "https://records.example.gov" });
    const text = await (await fetch(`${url}/trust.json`)).text();
    const client = createNotaryClient({ url });
    const drafted = formatTrustFile(await draftTrustFile(await client.status(), await client.trustSources()));
    assert.equal(drafted, text, "a client drafts the same file");
    proofs.push(await notary.proofFile(0));
    await close();
    return text;
  }
  const text = await readPublished();
  const { logs, operators, registers } = JSON.parse(text);
  const originsOf = (entries: readonly { origin: string }[]): string[] => entries.map(({ origin }) => origin);
  const origins = ["log.example/1", "log.example/2", "log.example/3"];
  assert.deepEqual(originsOf(logs), ["log.example/1", "log.example/2", "log.example/2", "log.example/3"]);
  assert.deepEqual(originsOf(operators), origins);
  assert.deepEqual(originsOf(splitAddresses(registers).addresses), origins);
  for (const proof of proofs)
    assert.equal((await verify({ proof, digest, trust: parseTrustFile(text) })).verdict, "verified");

  const stolenSince = Math.floor(Date.now() / 1000) - 60;
  await replaceLogKeys({ data, stolenSince: new Date(stolenSince * 1000) });
  assert.deepEqual(
    parseTrustFile(await readPublished()).logs.map((log) => log.stolenSince),
    [stolenSince, stolenSince, stolenSince, stolenSince, undefined],
    "a theft of the successor's keys counts for its predecessors",
  );
});
