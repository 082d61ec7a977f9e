// What the designer adds to a counter that has records works at the notary.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { officeAt, paper, startInstruments } from "../../../../../registers/test-kit/counter.ts";
import { createPerson } from "../../../../../registers/test-kit/register.ts";
import { startTestServer } from "../../../../../server/test-kit/notary.ts";
import { addChoice, addField, checkDesign, createDesign, setPublic } from "./design.ts";

test("once the recorder approves, a new kind is recorded, and a new field is corrected and shielded", async (t) => {
  const server = await startTestServer(t);
  const admin = createRegisterClient({ url: server.url, token: server.token });
  const { clerk, anybody, staff, record } = officeAt(server.url, await startInstruments(server));
  const recorder = createPerson();
  await admin.proposeOfficials("instruments", { recorder: [recorder.party] });
  const { number } = await record(await paper("Deed"), "deed", "ASH, AL", "ELM, BO");
  const { text } = await admin.rules("instruments");
  const design = createDesign(text, (await admin.profile("instruments")).text);
  const field = addField(design, "Legal description", true);
  setPublic(design, field, true);
  addChoice(design, "kind", "Lis pendens");
  const { texts } = checkDesign(design, [text]);
  const { proposal } = await admin.proposeRules("instruments", texts.rules, texts.profile);
  const recordNewKind = async () => record(await paper("Notice"), "lis-pendens", "OAK, CY", "ELM, BO");
  await assert.rejects(recordNewKind(), /must be one of/);
  await anybody.approveRules("instruments", proposal?.id ?? "", await recorder.sign(proposal?.id ?? ""));
  await recordNewKind();

  const publicText = async (): Promise<string> => JSON.stringify(await anybody.record("instruments", number));
  const { version } = await staff.record("instruments", number);
  await clerk.correct(number, { version, note: "Left out", values: { [field]: "14 ELM STREET" } });
  assert.match(await publicText(), /14 ELM STREET/);
  await clerk.shield(number, { version: version + 1, names: ["14 ELM STREET"] });
  assert.doesNotMatch(await publicText(), /14 ELM STREET/);
});
