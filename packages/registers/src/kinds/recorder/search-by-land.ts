/** Finds the instruments that name the parcel at an address, or a parcel whose number is written in another way. */

import { matchParcel } from "../../fields/names/parcel-numbers.ts";
import { isLocationField } from "../../fields/place-fields.ts";
import type { RegisterKind } from "../../model/register-kind.ts";
import { anonymousViewer } from "../../records/audience/viewer.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { createRegisterView } from "../../views/register-view.ts";
import { searchRegister } from "../../views/search-register.ts";
import { findNamingInstruments, isLandRegister, type Land, parcelNumbersOf } from "./naming-instruments.ts";

/** The most records of land whose instruments one search finds. */
const maxLandRecords = 10;

/** The land with that public address or parcel's number. An owner's name leads to none: it may be shielded at the counter. */
async function findLand(context: ReadContext, text: string): Promise<Land[]> {
  const lands: Land[] = [];
  for (const register of context.ruleBook.registers) {
    if (!(await isLandRegister(context, register))) continue;
    const view = createRegisterView(context, register, anonymousViewer);
    if (!view.seesInAllRecords(["record", "parcels"])) continue;
    for (const found of (await searchRegister(context, view, text, { most: maxLandRecords })).records) {
      const parcels = parcelNumbersOf(found);
      const hasAddress = found.matches?.some(({ role }) => isLocationField(role));
      const named = hasAddress ? parcels : parcels.filter((parcel) => matchParcel(parcel, text) !== undefined);
      if (named.length > 0) lands.push({ register, parcels: named });
    }
  }
  return lands;
}

export const searchByLand: RegisterKind<ReadContext>["expandSearch"] = async (context, { register, viewer, text }) => {
  if (!/\d/.test(text)) return [];

  const view = createRegisterView(context, register, viewer);
  const lands = await findLand(context, text);
  const found = await Array.fromAsync(lands.length > 0 ? lands : [{ parcels: [text] }], (land) =>
    findNamingInstruments(context, view, land),
  );
  return found.flatMap(({ instruments }) => instruments.map(({ record, line }) => ({ record, text: line })));
};
