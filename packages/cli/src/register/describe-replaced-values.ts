/** The values that a change replaces, each beside its new value. */

import type { RegisterValue } from "@attestry/core/client";
import { describeArea } from "@attestry/core/internal/area";
import { correctionReasonField } from "@attestry/core/internal/register";
import { quoteTerm, quoteText, readSignedValues } from "@attestry/core/internal/signing";
import { type Change, nameFieldOf, type Parcel } from "@attestry/core/register";
import type { CurrentRecord } from "./build-change.ts";

interface RecordValues extends Pick<CurrentRecord, "holders" | "entries" | "parcels"> {
  readonly fields?: readonly { readonly name: string; readonly value?: string }[];
}

/** @param record as it is before the change */
export function describeReplacedValues(
  change: readonly Change[],
  values: readonly RegisterValue[] = [],
  { holders, entries, parcels, fields = [] }: RecordValues,
): string[] {
  const signed = readSignedValues(change, values);
  const parties = [...holders, ...entries];

  function describeField(field: string | undefined, digest: string | undefined): string[] {
    const renamed = parties.find(({ party }) => party !== undefined && nameFieldOf(party) === field);
    const before = renamed?.name ?? fields.find(({ name }) => name === field)?.value;
    const after = signed.find(digest)?.value;
    if (field === undefined || field === correctionReasonField || before === undefined || after === undefined)
      return [];
    return [formatPair(renamed ? "name" : quoteTerm(field), quoteText(before), quoteText(after))];
  }

  return change
    .filter((item) => item.verb === "set")
    .flatMap((item) => [
      ...(item.parcels && parcels.length > 0
        ? [formatPair("parcels", formatParcels(parcels), formatParcels(item.parcels))]
        : []),
      ...describeField(item.field, item.digest),
    ]);
}

function formatPair(label: string, before: string, after: string): string {
  return `${label}: today ${before}, afterwards ${after}`;
}

function formatParcels(parcels: readonly Parcel[]): string {
  const texts = parcels.map((parcel) => [quoteTerm(parcel.number), describeArea(parcel)].filter(Boolean).join(" of "));
  return texts.join(" and ") || "none";
}
