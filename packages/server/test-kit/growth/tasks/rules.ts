/** Changes of a register's rules, profile, fees and offices. */
import assert from "node:assert/strict";
import { createCounterClient, createRegisterClient, type RulesChange } from "@attestry/core/client";
import { createRecoveryClient } from "@attestry/core/internal/recovery";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { writeApproval } from "@attestry/core/register";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { createPerson } from "../../../../registers/test-kit/register.ts";
import { uncounted } from "../count-reads.ts";
import type { GrowingOffice, Work } from "../growing-office.ts";

export async function prepareRuleWork(office: GrowingOffice): Promise<Work> {
  const { contact, land, newName, newNumber } = office;
  const admin = createRegisterClient(contact);
  const staff = createStaffClient(contact);
  async function approve({ proposal }: RulesChange): Promise<void> {
    assert.ok(proposal, "The officers must approve.");
    for (const { sign } of [land.officer, land.senior])
      await land.anybody.approveRules("land", proposal.id, await sign(proposal.id));
  }
  // Nobody need approve a change of this register, since it has no officials.
  const annex = "annex";
  await office.addCounterRegister(annex);
  const { rules = "", profile = "" } = (await admin.templates()).find(({ name }) => name === "licenses") ?? {};
  return {
    filling: {},
    others: {
      async "change the rules"() {
        const current = JSON.parse((await admin.rules("land")).text);
        const changed = { ...current, version: current.version + 1, title: `Land ${newNumber()}` };
        await approve(await admin.proposeRules("land", JSON.stringify(changed)));
      },
      "propose officials": async () =>
        approve(await admin.proposeOfficials("land", { surveyor: [createPerson().party] })),
      "fill an office": () => admin.appoint("licenses", "clerk", [createPerson().party]),
      async "appoint a member of the staff"() {
        const { party } = await uncounted(async () =>
          acceptLink(contact.url, (await staff.invite(newName(), ["reader"])).link),
        );
        await approve(await staff.appoint("land", [{ office: "surveyor", party, how: "joins" }]));
      },
      async "change a profile"() {
        const current = JSON.parse((await admin.profile("licenses")).text);
        const title = { ...current.title, en: `Licenses ${newNumber()}` };
        await admin.proposeProfile("licenses", JSON.stringify({ ...current, title }));
      },
      async "change the counter's fees"() {
        const { text, version } = await admin.profile(annex);
        const { fees } = JSON.parse(text);
        fees.items[0].amount += 100;
        await createCounterClient(annex, contact).changeTerms({ version, fees, access: {} });
      },
      "preview a certificate": () => admin.previewCertificate({ rules, profile }),
      "give an officer's address for recoveries": () =>
        createRecoveryClient(contact).submit(
          { register: "land", kind: "address", about: `officer${newNumber()}@example.gov` },
          async (hash) => [writeApproval(await land.officer.sign(hash))],
        ),
    },
  };
}
