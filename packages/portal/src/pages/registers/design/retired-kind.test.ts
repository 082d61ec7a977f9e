// A kind that the rules no longer list still has its records.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient, createRegisterClient } from "@attestry/core/client";
import { officeAt, paper, startInstruments } from "../../../../../registers/test-kit/counter.ts";
import { createPerson } from "../../../../../registers/test-kit/register.ts";
import { startTestServer } from "../../../../../server/test-kit/notary.ts";
import { addChoice, checkDesign, createDesign, type Design, removeChoice } from "./design.ts";

const register = "instruments";

test("a retired kind stays withheld", async (t) => {
  const { url, token } = await startTestServer(t);
  const admin = createRegisterClient({ url, token });
  const { anybody, record } = officeAt(url, await startInstruments({ url, token }));
  const recorder = createPerson();
  await admin.proposeOfficials(register, { recorder: [recorder.party] });
  const readProfile = async () => JSON.parse((await admin.profile(register)).text);
  async function saveTerms(access: Record<string, string>): Promise<void> {
    const { version, text } = await admin.profile(register);
    await createCounterClient(register, { url, token }).changeTerms({ version, fees: JSON.parse(text).fees, access });
  }
  async function saveDesign(edit: (design: Design) => void): Promise<void> {
    const { text } = await admin.rules(register);
    const design = createDesign(text, (await admin.profile(register)).text);
    edit(design);
    await admin.proposeProfile(register, checkDesign(design, [text]).texts.profile);
  }

  // The lease has no label, as a kind that was written into the rule file by hand.
  const profile = await readProfile();
  delete profile.fields.kind.choices.lease;
  const access = { lien: "entitled", lease: "entitled" };
  await admin.proposeProfile(register, JSON.stringify({ ...profile, access }));
  const numbers: string[] = [];
  for (const kind of ["lien", "lease"])
    numbers.push((await record(await paper(kind), kind, "VALE, TIM", "ELM, BO")).number);
  const { approvals: _, ...rules } = JSON.parse((await admin.rules(register)).text);
  rules.fields.kind.of = ["deed", "other"];
  const { proposal } = await admin.proposeRules(register, JSON.stringify(rules));
  await anybody.approveRules(register, proposal?.id ?? "", await recorder.sign(proposal?.id ?? ""));
  const arePublic = () =>
    Promise.all(numbers.map(async (number) => JSON.stringify(await anybody.record(register, number)).includes("VALE")));

  await t.test("when the fees are saved, with its access or without", async () => {
    for (const savedAccess of [access, {}]) {
      await saveTerms(savedAccess);
      assert.deepEqual(await arePublic(), [false, false]);
    }
  });

  await t.test("when the designer saves, which also keeps its label and its fees", async () => {
    await saveDesign(() => {});
    assert.deepEqual(await arePublic(), [false, false]);
    const { fields, fees } = await readProfile();
    assert.deepEqual(fields.kind.choices.lien, profile.fields.kind.choices.lien);
    assert.deepEqual(fees.items[0].unless, { kind: ["military-discharge"] });
  });

  await t.test("when it is added again and removed again", async () => {
    await saveDesign((design) => {
      addChoice(design, "kind", "Lien");
      removeChoice(design, "kind", design.rules.fields["kind"]?.of?.at(-1) ?? "");
    });
    assert.deepEqual(await arePublic(), [false, false]);
  });

  await t.test("until the recorder makes it public", async () => {
    await saveTerms({ lien: "public" });
    assert.deepEqual(await arePublic(), [true, false]);
  });
});
