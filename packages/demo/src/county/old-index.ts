/** The recorder's index from before Attestry, as it is imported. The same at every start. */
import type { OldRecord } from "@attestry/core/client";
import { residentNameOf } from "./county-people.ts";
import { type Parcel, parcels, seededRandom } from "./county-survey.ts";
import { firstOwnerNameOf } from "./fill-land.ts";
import { bankIndexName, type Instrument, indexLinesOf, toIndexName } from "./instruments.ts";

export interface OldInstrument extends Instrument {
  readonly number: string;
  /** Like 1998-05-14. */
  readonly day: string;
  readonly refers?: string[];
}

/** Each group is one party, as different clerks have written it. A search for one spelling finds the others. */
const spellings = [
  ["O'BRIEN, MARY K", "OBRIEN, MARY KATHERINE", "MARY K O'BRIEN TRUST"],
  ["MUÑOZ-GARCIA, JOSÉ", "MUNOZ, JOSE"],
  ["DAKOTA GRAIN LLC", "DAKOTA GRAIN INC."],
].flat();

function date(instrument: Instrument, year: number, seed: number): OldInstrument {
  const dayOfYear = 1 + Math.floor(360 * seededRandom(year, seed));
  const day = new Date(Date.UTC(year, 0, dayOfYear)).toISOString().slice(0, 10);
  return { ...instrument, day, number: `${year}-${String(100 * dayOfYear + seed).padStart(6, "0")}` };
}

/** The deed to a parcel's owner, and what followed it. */
function listHistory(parcel: Parcel, index: number): OldInstrument[] {
  const year = 1988 + index;
  const owner = toIndexName(firstOwnerNameOf(parcel));
  const seller = spellings[index] ?? toIndexName(residentNameOf(400 + index));
  const dollars = 60_000 + 6000 * index;
  const deed = date({ kind: "deed", grantor: seller, grantee: owner, parcel, dollars }, year, index);
  if (index % 3 === 0) {
    const mortgage = date({ kind: "mortgage", grantor: owner, grantee: bankIndexName, parcel }, year + 1, 30 + index);
    const release = date({ kind: "release", grantor: bankIndexName, grantee: owner, parcel }, year + 8, 60 + index);
    return [deed, mortgage, { ...release, refers: [mortgage.number] }];
  }
  if (index % 7 !== 1) return [deed];
  return [deed, date({ kind: "lien", grantor: owner, grantee: "QUARRY ROOFING LLC", parcel }, year + 3, 30 + index)];
}

/** The oldest first. */
export const oldInstruments: readonly OldInstrument[] = parcels
  .filter((_, index) => index % 5 === 0)
  .slice(0, 28)
  .flatMap(listHistory)
  .sort((a, b) => a.number.localeCompare(b.number));

export function toOldRecord(instrument: OldInstrument, index: number): OldRecord {
  const { number, kind, day, refers } = instrument;
  const book = `Book ${Number(day.slice(0, 4)) - 1900}, page ${10 + 7 * index}`;
  return {
    number,
    holders: [],
    entries: indexLinesOf(instrument).map(({ role, name }) => ({ kind: role, name })),
    fields: { kind, recorded: day, book },
    ...(refers && { refers }),
  };
}
