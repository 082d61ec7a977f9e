/** One item of each kind, at which the requests are aimed that follow from the routes' schemas. */
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { wishFor } from "../../../evidence/test-kit/disclosure.ts";
import { inventName } from "../../../registers/test-kit/name-pairs.ts";
import { randomContent } from "../http/vault.ts";
import type { Parameters } from "../simulation/withdrawals/world.ts";
import { fedRegister, type GrowingOffice, type Tasks } from "./growing-office.ts";

export interface Targets {
  /** Values for a route's parameters and members, by their names. */
  valuesFor(template: string): Parameters;
  /** Work on these items. */
  readonly tasks: Tasks;
}

export async function addTargets(office: GrowingOffice): Promise<Targets> {
  const { server, vault, counter, newName } = office;
  const own = inventName(office.newNumber());
  const exhibit = await server.store(randomContent(20), { subject: own });
  const disclosed = await office.storeExhibit();
  for (const { id } of [exhibit, disclosed]) await vault.addCase(id, own);
  const name = newName();
  const instrument = await counter.record(testPdf(own), "deed", name, newName());
  const holders = [{ name, share: [1, 1] as const }];
  await counter.staff.importRecords("land", { records: [{ number: own, holders, parcels: [{ number: own }] }] });
  const fields = { name, "valid-until": "2999-01-01" };
  await counter.staff.importRecords("licenses", { records: [{ number: own, holders: [], fields }] });
  return {
    tasks: {
      "disclose an old exhibit": () => server.sender.disclose(wishFor([disclosed.id])),
      "certify an old license": () => counter.staff.certificate("licenses", own),
    },
    valuesFor: (template) => ({
      register: template.includes("{number}") ? ["instruments", "land"] : ["instruments"],
      number: template === "/v1/cases" ? [own] : [instrument.number, own],
      record: [instrument.number],
      ref: [exhibit.id],
      exhibit: [disclosed.id],
      exhibits: [disclosed.id],
      index: [String(exhibit.entryIndex)],
      digest: [exhibit.hash],
      hash: [exhibit.hash],
      recordClass: [exhibit.recordClass],
      subject: [own],
      case: [own],
      feed: [fedRegister],
      from: template.endsWith("/names") ? ["A"] : [],
      size1: ["1"],
      size2: ["2"],
      ...Object.fromEntries(["q", "text", "name", "holder"].map((member) => [member, [name]])),
    }),
  };
}
