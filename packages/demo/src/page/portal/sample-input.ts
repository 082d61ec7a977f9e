/** Types what a door's task needs, so that the visitor can finish it with the mouse alone. */
import type { IndexedScan } from "../../stage/tour-protocol.ts";
import { fillField, offerFiles, whenPresent } from "../parts/operate-page.ts";
import { callApi } from "../parts/tour-client.ts";

export const counterPath = "/registers/instruments/counter";

/** Lays a scanned deed on the clerk's counter, and fills in its index. */
export async function offerSampleScan(): Promise<void> {
  const { pdf, kind, names, dollars } = await callApi<IndexedScan>("sample-scan", "POST");
  await whenPresent(document, "#main"); // the portal has now loaded its polyfills
  await offerFiles(document, [new File([Uint8Array.fromBase64(pdf)], "deed.pdf", { type: "application/pdf" })]);
  await whenPresent(document, ".counter__work");
  await fillField(document, "#field-kind", kind);
  for (const [index, name] of names.entries()) await fillField(document, `#role-${index}`, name);
  await fillField(document, "#price", String(dollars));
}

const disclosureFields = {
  recipient: "Nadia Brooks, Public Defender",
  address: "nadia.brooks@defender.example.gov",
  purpose: "Discovery for the defense",
};

/** Fills in the form of each export or disclosure, when it opens. */
export async function fillDisclosureForms(): Promise<never> {
  for (;;) {
    const form = await whenPresent(document, "form:has(#hand-over-purpose):not([data-filled])");
    form.setAttribute("data-filled", "");
    for (const [name, value] of Object.entries(disclosureFields))
      if (form.querySelector(`#hand-over-${name}`)) await fillField(document, `#hand-over-${name}`, value);
  }
}
