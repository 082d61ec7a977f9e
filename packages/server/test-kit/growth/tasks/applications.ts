/** Titles, and citizens' applications with their documents and objections. */
import assert from "node:assert/strict";
import { encodeHex, sha256 } from "@attestry/core";
import { createRegisterDataClient } from "@attestry/core/client";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { answer, clientOf, createPerson, hashOf, type Person } from "../../../../registers/test-kit/register.ts";
import { randomHash } from "../../http/programs.ts";
import { uncounted } from "../count-reads.ts";
import type { GrowingOffice, Work } from "../growing-office.ts";

/** Returns the new title's number. Without an owner's key, the title has only a name. */
export async function importTitle({ counter, newName, newNumber }: GrowingOffice, owner?: Person): Promise<string> {
  const number = `T${newNumber()}`;
  const holders = [{ name: newName(), share: [1, 1] as const, ...(owner && { key: owner.party }) }];
  await counter.staff.importRecords("land", { records: [{ number, holders, parcels: [{ number }] }] });
  return number;
}

export async function prepareApplicationWork(office: GrowingOffice): Promise<Work> {
  const { server, contact, land, counter, get, newNumber } = office;
  const { anybody, registrar, officer, senior } = land;

  /** A sale that its owner has applied for. It waits for the buyer and an officer. */
  async function lodgeSale() {
    const owner = createPerson();
    const record = await uncounted(() => importTitle(office, owner));
    const deed = testPdf(`Sale ${newNumber()}`);
    const to = { party: createPerson().party };
    const change = [{ verb: "move", from: { party: owner.party }, to, share: [1, 1] }] as const;
    const deedHash = encodeHex(sha256(deed));
    const sale = await land.apply({ record, name: "transfer", change, instruments: [deedHash], version: 1 }, owner);
    assert.equal(sale.state, "waiting", sale.message);
    return { owner, buyer: to.party, record, deed, deedHash, number: sale.application, hash: hashOf(sale) };
  }
  async function lodgeDisputedSale() {
    const sale = await lodgeSale();
    await clientOf(server, sale.owner).addDocument("land", sale.number, sale.deed, "deed.pdf");
    await anybody.object("land", sale.number, await answer(sale.owner, "objection", sale.hash, "Not paid"));
    return sale;
  }
  const oldSale = await lodgeDisputedSale();
  const oldOwner = clientOf(server, oldSale.owner);

  return {
    filling: {
      "import a title": () => importTitle(office),
      "apply, attach a document and object": lodgeDisputedSale,
    },
    others: {
      async "identify an owner"() {
        const record = await uncounted(() => importTitle(office));
        const owner = createPerson();
        const from = { party: (await counter.staff.record("land", record)).holders[0]?.party ?? "" };
        const change = [{ verb: "move", from, to: { party: owner.party }, share: [1, 1] }] as const;
        const step = { record, name: "identify", change, instruments: [randomHash()] };
        assert.equal((await land.apply(step, owner, land.conveyancer, officer, senior)).state, "registered");
      },
      async "file a correction"() {
        const record = await uncounted(() => importTitle(office));
        const application = (await counter.staff.record("land", record)).steps[0]?.application ?? 0;
        await counter.staff.correctMistake("land", record, {
          application,
          reason: "Mistyped",
          fields: { place: "Elm" },
        });
      },
      async "cancel a whole import"() {
        const number = `T${newNumber()}`;
        const records = [{ number, holders: [{ name: office.newName(), share: [1, 1] as const }] }];
        await counter.staff.importRecords("land", { records, source: randomHash() });
        assert.equal((await counter.staff.cancelImport("land", number, { reason: "Wrong file" })).filed, 1);
      },
      "list one's records": () => oldOwner.ownRecords("land"),
      "list one's applications": () => oldOwner.applications("land", { own: true }),
      "list what awaits one's approval": () => anybody.applications("land", { party: oldSale.buyer }),
      "list an application's set": () => anybody.applications("land", { with: oldSale.number }),
      "search the pending applications": () => anybody.applications("land", { q: "Nobody" }),
      "list one's mail alerts": () => oldOwner.mailSubscriptions("land"),
      async "read one's application and its document"() {
        await oldOwner.application("land", oldSale.number);
        await oldOwner.documents("land", oldSale.number);
        await oldOwner.readDocument("land", oldSale.number, oldSale.deedHash);
      },
      async "get one's extract, and check it"() {
        // A title's current extracts are saved as one list, so on the same title each run would cost more than the last.
        const { owner, record } = await uncounted(lodgeDisputedSale);
        const pdf = await clientOf(server, owner).ownExtract("land", record);
        await get(`/v1/extracts/${encodeHex(sha256(pdf))}`);
      },
      "ask an applicant for more": async () =>
        clientOf(server, officer).ask("land", (await uncounted(lodgeSale)).number, "Please send the survey."),
      async "dismiss an objection"() {
        const { number, owner } = await uncounted(lodgeDisputedSale);
        await registrar.setAside("land", number, owner.party, "Paid");
      },
      async "refuse an application"() {
        const { number, hash } = await uncounted(lodgeSale);
        const { reason, approval } = await answer(officer, "refusal", hash, "Incomplete");
        await anybody.refuse("land", number, reason, approval);
      },
      async "withdraw an application"() {
        const { number, hash, owner } = await uncounted(lodgeSale);
        await anybody.withdraw("land", number, await answer(owner, "withdrawal", hash, "No sale"));
      },
      async "erase a title's values"() {
        const record = await uncounted(() => importTitle(office));
        await createRegisterDataClient(contact).erase("land", record, { order: randomHash(), reason: "An order" });
      },
    },
  };
}
