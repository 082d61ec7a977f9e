import assert from "node:assert/strict";
import { test } from "node:test";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { createPeople, opening } from "../../test-kit/county.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../test-kit/vital.ts";

test("a birth of more than a year ago is registered only by its own step, with a senior officer", async (t) => {
  const people = createPeople();
  const { clerk, officer, senior } = people;
  const office = vitalOfficeAt(await startTestServer(t), people);
  await appointVitalOfficials(office, people);
  await office.registerBirth("B1", { "date-of-birth": daysAgo(364) });
  const set = { "date-of-birth": daysAgo(367) };
  await office.take({ about: ["births", "B2", "declare-on-paper"], change: [opening], set }, clerk);

  const ordinary = await office.apply({ about: ["births", "B2", "register"] }, clerk, officer);
  assert.equal(ordinary.state, "refused");
  assert.match(ordinary.message, /More than 365 days.*“Late registration” \(register-late\)/);
  const late = await office.apply({ about: ["births", "B2", "register-late"] }, clerk, officer);
  assert.deepEqual(late.missing, [{ as: "senior" }]);
  assert.equal((await office.approve("births", late.application, senior)).state, "registered");
});
