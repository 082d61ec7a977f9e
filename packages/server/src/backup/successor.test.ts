import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createNotaryClient, judge } from "@attestry/core/client";
import { findingsOf, startCopy } from "../../test-kit/backup.ts";
import { randomDigest, startTestServer, temporaryFolder, trustIn } from "../../test-kit/notary.ts";
import { replaceLogKeys } from "../log/replace-keys.ts";
import type { RunningServer } from "../server.ts";
import { backUp } from "./backup.ts";
import { restore } from "./restore.ts";

test("a log whose keys were replaced has a successor, and no other notary passes for it", async (t) => {
  const first = await startTestServer(t);
  const { data, issuer } = first;
  const digest = randomDigest();
  const statement = await issuer.statement({ digest });
  await first.notary.register([statement]);
  await first.close();
  await replaceLogKeys({ data });
  const { notary: old } = await startCopy(t, { data });
  const proof = await old.proofFile(0);
  const home = temporaryFolder(t);
  const options = { place: join(home, "backup"), data: join(home, "new") };
  await backUp({ ...options, data });
  await restore({ ...options, successor: "log.example/2" });
  assert.deepEqual(await findingsOf(options), []);

  /** The check for revocations of the old proof, at a notary that claims the old log's receipt key. */
  async function laterAt({ url, notary: { origin, verifierKeys } }: RunningServer): Promise<string | undefined> {
    const notary = createNotaryClient({ url });
    const { receiptKeyUri } = old;
    const status = { ...(await notary.status()), receiptKey: receiptKeyUri };
    const logs = [old, { origin, verifierKeys, receiptKeyUri }].flatMap((log) => trustIn(log).logs);
    const reach = async () => ({ url, notary, status, issuers: notary.listIssuers });
    const means = { trust: { ...trustIn(old), logs }, pins: { list: () => [], add() {} }, reach };
    return (await judge({ proof, digest }, means)).report?.checks.find(({ name }) => name === "later")?.status;
  }
  assert.equal(await laterAt(await startCopy(t, { data: options.data })), "pass");
  const other = await startTestServer(t);
  await other.notary.issuers.addKey(issuer.signer.publicKey);
  await other.notary.register([statement]);
  assert.equal(await laterAt(other), "unknown");
});
