/** The county's deeds, as plain text, so that anybody can read and change one. */
import { formatDollars } from "../stage/tour-tools.ts";
import type { Parcel } from "./county-survey.ts";

export const squareFeetOf = ({ area }: Parcel): number => Math.round(area / 0.3048 ** 2);

export function formatDeed(parcel: Parcel, seller: string, buyer: string, price: number): string {
  const { number, address } = parcel;
  const squareFeet = squareFeetOf(parcel).toLocaleString("en-US");
  return `WARRANTY DEED
Larkspur County (invented for a demo)

${seller} sells and conveys to ${buyer} the house and land at ${address}, title ${number}, of ${squareFeet} square feet.

Price: ${formatDollars(price)}

Signed: ${seller}, ${buyer}
`;
}
