import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import { launch, nextLine, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("a witness and a notary start without each other, and are paired by address and fingerprint while they run", async (t) => {
  const home = temporaryHome(t);
  const running = launch(["witness", "--data", "w", "--port", "0", "--json"], { home });
  t.after(() => running.process.kill("SIGINT") && running.ended);
  const witness = JSON.parse(await nextLine(running.process));
  let notary = await startNotary(t, home, ["--no-ledger"]);
  const attestry = async (...args: string[]) => (await runJson(args, { home })).values[0];
  const at = (): string[] => ["--server", notary.url, "--data", "notary"];
  const witnesses = async () => (await createNotaryClient({ url: notary.url }).status()).witnesses ?? [];
  const { fingerprint } = await attestry("status", ...at());
  const add = ["witness", "add", witness.url, "--data", "notary"];
  const accept = ["witness", "accept", notary.url, "--data", "w"];

  const refusals: [string[], RegExp][] = [
    [add, new RegExp(`has the fingerprint ${witness.fingerprint}.*--fingerprint`)],
    [[...add, "--fingerprint", fingerprint], /a different fingerprint/],
    [[...add, "--fingerprint", witness.fingerprint.slice(0, 4)], /six groups/],
    [[...accept, "--fingerprint", witness.fingerprint], /a different fingerprint/],
    [["witness", "add", notary.url, "--data", "notary"], /no keys of a witness/],
    [["witness", "add", witness.url, "--data", "w"], /not a server's data folder/],
    [["witness", "accept", notary.url, "--data", "notary"], /not a witness's data folder/],
    [["witness", "remove", witness.url, "--data", "notary"], /It has: none/],
  ];
  for (const [args, message] of refusals) assert.match(JSON.stringify(await attestry(...args)), message);

  for (const typed of [witness.fingerprint, witness.fingerprint.toUpperCase().replaceAll("-", " ")])
    assert.equal((await attestry(...add, "--fingerprint", typed)).url, witness.url);
  await waitUntil(async () => (await witnesses()).length > 0);
  assert.equal((await attestry(...accept, "--fingerprint", fingerprint)).name, notary.origin);
  writeFileSync(join(home, "a.txt"), "a");
  const { index } = await attestry("notarize", "a.txt", ...at());
  await waitUntil(async () => (await witnesses()).some(({ lastSize }) => lastSize > index));

  await notary.stop();
  notary = await startNotary(t, home, ["--no-ledger", "--quorum", "1"]);
  assert.deepEqual(
    (await witnesses()).map(({ url, healthy }) => [url, healthy]),
    [[witness.url, true]],
  );
  await notary.stop();
  notary = await startNotary(t, home, ["--no-ledger"]);
  await attestry("witness", "remove", witness.url, "--data", "notary");
  await waitUntil(async () => (await witnesses()).length === 0);
});
