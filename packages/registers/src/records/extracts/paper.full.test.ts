// From the printed page to the verdict: what a stranger learns from an extract's QR code.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient, judgePaper, type PaperAnswer } from "@attestry/core/client";
import { signPaper } from "@attestry/core/register";
import { noScanner, scan } from "../../../../notary/test-kit/scan.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { openOrCreateSigner } from "../../../../platform/src/keys/file-signer.ts";
import { retireCustodyKey } from "../../../../server/src/app/keys/retire-keys.ts";
import { startTestServer, trustIn } from "../../../../server/test-kit/notary.ts";
import { textOf } from "../../../test-kit/counter.ts";

const pins = { list: () => [], add() {} };

test("the QR code holds the facts, even with long names, and only facts that were issued are confirmed", {
  skip: noScanner,
}, async (t) => {
  const publicUrl = "https://registers.register-of-deeds.kent-county.example.gov";
  const first = await startTestServer(t, { publicUrl });
  const registrar = createRegisterClient({ url: first.url, token: first.token });
  const long = "Μαρία-Ελένη Παπαδημητρακοπούλου-Χατζηκωνσταντίνου του Αναστασίου";
  const fields = { name: long, "date-of-birth": "2020-03-04", mother: `Ἀ ${long}`, father: `Ὁ ${long}` };
  const holders = Array.from({ length: 12 }, (_, at) => ({ name: `${at} ${long}`, share: [1, 12] as const }));
  await registrar.importRecords("births", { records: [{ number: "B1", holders: [], fields }] });
  await registrar.importRecords("land", { records: [{ number: "1", holders }] });
  const [link, birth = ""] = scan((await registrar.extract("births", "B1")).pdf).split("#");
  // The translation's address is the longer one.
  const { pdf } = await registrar.extract("land", "1", "es");
  const pages = textOf(pdf).split("\f");
  const address = scan(pdf, pages.findIndex((text) => text.includes("Traducción")) + 1);
  assert.equal(link, `${publicUrl}/registers/births/extracts/B1?version=1`);
  assert.ok(address.length > 900 && address.length <= 997, "the largest code");

  const oldKey = await openOrCreateSigner(dataFolder(first.data).custodyKey, {});
  await first.close();
  await retireCustodyKey(first.data);
  const { url, notary } = await startTestServer(t, { publicUrl, data: first.data });
  const trust = trustIn(notary);
  const judge = (register: string, record: string, fragment: string): Promise<PaperAnswer> =>
    judgePaper({ url, register, record, version: 1, fragment }, { pins, trust });
  const [child, title] = [await judge("births", "B1", birth), await judge("land", "1", address.split("#")[1] ?? "")];
  assert.ok(child.outcome === "issued" && title.outcome === "issued", "also after the notary replaced its key");
  assert.deepEqual(child.facts.fields.rows, Object.entries(fields));
  assert.equal(title.facts.holders.count, 12);

  const invented = async (record: string): Promise<string> =>
    (await signPaper({ ...child.facts, record }, oldKey, 900)).fragment;
  for (const [why, answer] of [
    ["signed with the notary's key, but never issued", await judge("births", "B1", await invented("B1"))],
    ["of no record", await judge("births", "B2", await invented("B2"))],
    ["of another record", await judge("land", "1", birth)],
    ["cut short", await judge("births", "B1", birth.slice(0, -4))],
  ] as const)
    assert.deepEqual(answer, { outcome: "not_issued" }, why);
  const question = { url, register: "births", record: "B1", version: 1, fragment: birth };
  assert.deepEqual(await judgePaper(question, { pins, trust: { ...trust, logs: [] } }), { outcome: "unknown" });
});
