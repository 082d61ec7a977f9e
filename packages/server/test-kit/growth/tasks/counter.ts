/** A county recorder's counter. */
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { uncounted } from "../count-reads.ts";
import type { GrowingOffice, Work } from "../growing-office.ts";

export async function prepareCounterWork({ counter, vault, get, newName, newNumber }: GrowingOffice): Promise<Work> {
  const { clerk } = counter;
  const newDeed = (): Uint8Array => testPdf(`Deed ${newNumber()}`);
  function record(isProtected = false) {
    const lines = [
      { role: "grantor", name: newName(), isProtected },
      { role: "grantee", name: newName() },
    ];
    return counter.record(newDeed(), "deed", "", "", { lines });
  }
  const newInstrument = async (): Promise<string> => (await uncounted(record)).number;
  await record();
  const oldScanPath = `/v1/objects/${(await vault.find({ limit: 1 })).objects[0]?.id}`;

  // Only a fee that depends on the price can be corrected.
  const { text, version } = await counter.staff.profile("instruments");
  const { fees } = JSON.parse(text);
  const rate = { unit: 50_000, rounding: "up", brackets: [{ amount: 50 }] };
  fees.items.push({ label: { en: "Tax" }, for: ["record"], when: { kind: ["mortgage"] }, amount: 0, rate });
  await clerk.changeTerms({ version, fees, access: {} });
  const recordMortgage = () => counter.record(newDeed(), "mortgage", newName(), newName(), { price: 200_000_000 });

  return {
    filling: { "record an instrument": () => record(true) },
    others: {
      async "correct an index"() {
        const lines = [{ role: "grantee", name: newName() }];
        await clerk.correct(await newInstrument(), { version: 1, note: "Missed", lines });
      },
      async "find a person's instruments"() {
        const name = newName();
        await uncounted(() =>
          counter.record(newDeed(), "deed", name, newName()).then(() => clerk.findUnshielded([name])),
        );
        await clerk.findUnshielded([name]);
      },
      async "scan an instrument again"() {
        const { scan } = await uncounted(() => clerk.storeScan(newDeed()));
        await clerk.rescan(await newInstrument(), { version: 1, note: "Folded", scan });
      },
      "correct a fee": async () =>
        clerk.correctFee((await uncounted(recordMortgage)).number, { version: 1, note: "Mistyped", price: 20_000_000 }),
      async "view a new scan"() {
        const { scan } = await uncounted(() => clerk.storeScan(newDeed()));
        await get(`/v1/registers/instruments/scans/${scan}/pages/1`);
      },
      "find a scan's instrument": () => get(`${oldScanPath}/instrument`),
      "view a recorded scan": () => get(`${oldScanPath}/pages/1`),
    },
  };
}
