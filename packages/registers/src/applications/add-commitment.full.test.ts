// A parent completes a hospital's report in a register of births that is on a ledger.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { decodeBase64Url } from "@attestry/core";
import { encodeStep, matchesRequest, parseRules, parseStep, type Step } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { localLedger } from "../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { approveLedger } from "../../test-kit/approve-ledger.ts";
import { countyAt, createPeople, opening } from "../../test-kit/county.ts";
import { hashOf } from "../../test-kit/register.ts";

test("a parent can check the commitment to a hidden report, and a wrong number gets a similar answer", async (t) => {
  const data = temporaryFolder(t);
  const anchoring = [localLedger({ folder: join(data, "ledger") })];
  const server = await startTestServer(t, { data, anchoring, ledgerRegisters: ["births"] });
  const [{ admin, anybody, apply }, { clerk, hospital, mother, officer, senior }] = [countyAt(server), createPeople()];
  const rulesWith = async (part: string) =>
    parseRules(
      (
        await eventually(
          () => anybody.rules("births"),
          ({ text }) => text.includes(part),
        )
      ).text,
    );
  const settled = ({ application }: { readonly application: number }) =>
    eventually(
      () => admin.application("births", application),
      ({ state }) => state !== "waiting",
    );
  const approvers = { officer: [officer.party], senior: [senior.party] };
  await admin.proposeOfficials("births", { ...approvers, clerk: [clerk.party], hospital: [hospital.party] });
  await approveLedger(admin, "births", [officer, senior]);
  const rules = await rulesWith('"ledger"');
  await settled(await apply({ about: ["births", "B1", "notify"], change: [opening] }, hospital));

  for (const [record, version, becomes] of [
    ["B2", 1, "refused"],
    ["B1", 0, "refused"],
    ["B1", 1, "registered"],
  ] as const) {
    const draft: Step = {
      register: "births",
      rules: rules.hash,
      record,
      version,
      name: "declare",
      instruments: [],
      change: [...(version === 0 ? [opening] : []), { verb: "add", kind: "entitled", party: mother.party }],
      applicant: mother.party,
      at: { number: 0, time: 0 },
    };
    const lodged = await anybody.apply("births", encodeStep(draft), []);
    const isChecked = (buildsOn: string | undefined): boolean =>
      matchesRequest(parseStep(decodeBase64Url(lodged.step)), { rules, record: undefined, draft }, buildsOn);
    assert.deepEqual(
      [lodged.state, isChecked(lodged.buildsOn), isChecked("1".repeat(64))],
      ["received", true, version === 0],
    );
    assert.equal((await anybody.apply("births", encodeStep(draft), [])).buildsOn, lodged.buildsOn);
    for (const { sign } of [mother, clerk])
      await anybody.approve("births", lodged.application, await sign(hashOf(lodged)));
    assert.equal((await settled(lodged)).state, becomes, `${record} at version ${version}`);
  }
});
