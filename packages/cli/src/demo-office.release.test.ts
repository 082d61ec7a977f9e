/** The demo's county is a finished office, on a machine without ffmpeg too, and stays one when it is started again. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import {
  createAccessClient,
  createPairingClient,
  createRegisterClient,
  createVaultClient,
  type HttpOptions,
} from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { parseRules } from "@attestry/core/register";
import { builtPortal } from "../../portal/test-kit/browser.ts";
import { startDemo, type TestDemo } from "../test-kit/demo.ts";
import { type Json, run, temporaryHome } from "../test-kit/program.ts";

/** A search path on which ffmpeg and ffprobe end as a shell does when it finds no such program. */
function hideFfmpeg(home: string): string {
  const folder = join(home, "bin");
  mkdirSync(folder);
  for (const name of ["ffmpeg", "ffprobe"]) writeFileSync(join(folder, name), "#!/bin/sh\nexit 127\n", { mode: 0o700 });
  return `${folder}${delimiter}${process.env["PATH"]}`;
}

function connect({ url, data }: TestDemo): HttpOptions {
  return { url, token: readFileSync(join(data, "admin.token"), "utf8").trim() };
}

async function readWaitingSale(demo: TestDemo, door: string): Promise<Json> {
  const { path } = await demo.ask(`doors/${door}`, "POST");
  const sale = await createRegisterClient(connect(demo)).application("land", Number(path.split("/").at(-1)));
  assert.deepEqual([sale.state, sale.missing?.length], ["waiting", 1]);
  return sale;
}

test("the county's office", async (t) => {
  await builtPortal();
  const home = temporaryHome(t);
  const options = { home, env: { PATH: hideFfmpeg(home) } };
  const demo = await startDemo(t, options);
  const { subject: caseNumber } = await demo.ask("doors/custodian", "POST");
  const connection = connect(demo);
  const registers = createRegisterClient(connection);
  const mails: Json[] = await demo.ask("mail");

  await t.test("it is warned only of what no demo can have", async () => {
    const { items } = await createAccessClient(connection).checks();
    const ofThisMachine = ["disk-low", "ffmpeg-missing"];
    const warnings = items.filter(({ result, code }) => /warn|fail/.test(result) && !ofThisMachine.includes(code));
    const expected = ["anchors-missing", "backup-missing", "https-off", "keys-exposed", "restore-untried"];
    assert.deepEqual(warnings.map(({ code }) => code).sort(), expected);
    assert.ok(items.some(({ code }) => code === "audit-passed"));
  });

  await t.test("each register has named officers, and its own certifying sentence", async () => {
    for (const register of ["land", "births", "court-orders", "instruments"]) {
      const { text } = await registers.rules(register);
      const { keeper: _, ...offices } = parseRules(text).officials;
      const holders = Object.values(offices).flat();
      assert.ok(holders.length > 1);
      for (const party of holders) assert.match(text, new RegExp(`"${party}": ?"\\w+ \\w+"`));
      assert.match(JSON.parse((await registers.profile(register)).text).papers.copy.en, /under its seal/);
    }
  });

  await t.test("the old index keeps its dates, and finds a name in each spelling", async () => {
    const { records } = await registers.lookUp("instruments", "Mary OBrien");
    assert.deepEqual(records.map(({ number }) => number.slice(0, 4)).sort(), ["1988", "1989", "1990"]);
  });

  await t.test("the fraud alert names a deed that the counter has recorded", async () => {
    const { text } = mails.find(({ subject }) => subject.includes("recorded under your name"));
    const deed = await registers.record("instruments", /records\/([\d-]+)/.exec(text)?.[1] ?? "");
    assert.match(JSON.stringify(deed.entries), /WHITFIELD, ELEANOR/);
  });

  await t.test("the defense has the video without the driver's seconds, and not yet the second camera's", async () => {
    assert.ok((await demo.ask("missing-tools")).includes("ffmpeg"));
    const { objects } = await createVaultClient(connection).find({ case: caseNumber, withoutParts: true });
    const { disclosures } = await createDisclosureSenderClient(connection).list({ case: caseNumber });
    const disclosed = objects.filter(({ id }) => disclosures[0]?.exhibits.includes(id)).map(({ subject }) => subject);
    assert.match(disclosed.sort().join(), /^camera-12\/redacted-\w+\.mp4,report-1187$/);
    assert.ok(objects.some(({ subject }) => subject.startsWith("camera-14/")));
    assert.ok(mails.some(({ to }) => to.includes(disclosures[0]?.address)));
  });

  await t.test("a door keeps its sale until that is signed, and then gets another", async () => {
    for (const [door, key] of [
      ["clerk", "people/registrar.pem"],
      ["citizen", "people/maria.pem"],
    ] as const) {
      const { application } = await readWaitingSale(demo, door);
      assert.equal((await readWaitingSale(demo, door)).application, application);
      const args = ["register", "approve", "land", String(application), "--yes", "--key", join(demo.data, key)];
      await run([...args, "--server", demo.url, "--data", demo.data], { home });
      assert.equal((await registers.application("land", application)).state, "registered");
      assert.notEqual((await readWaitingSale(demo, door)).application, application);
    }
  });

  await t.test("a second start keeps the county and its mail, and work waits again", async (t) => {
    const { county } = await demo.ask("demo");
    const listPairingIds = async (running: TestDemo): Promise<string[]> =>
      (await createPairingClient(connect(running)).list()).pairings.map(({ id }) => id);
    const pairingIds = await listPairingIds(demo);
    assert.equal(await demo.end("SIGINT"), 0);
    const again = await startDemo(t, options);
    assert.equal((await again.ask("demo")).county, county);
    assert.deepEqual(await listPairingIds(again), pairingIds);
    assert.deepEqual((await again.ask("mail")).slice(0, mails.length), mails);
    for (const door of ["clerk", "citizen"]) await readWaitingSale(again, door);
    await again.ask("doors/auditor", "POST");
    assert.equal((await createAccessClient(connect(again)).sendTestNotice())[0]?.problem, undefined);
  });
});
