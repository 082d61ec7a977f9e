/** A record's claims, which can be disclosed separately. */
import { writeMoney } from "../money.ts";
import type { Parcel } from "../record-state.ts";
import { describeArea } from "../stated-area.ts";
import { isMarkKind, removedValue } from "../vital-records.ts";
import type { CredentialClaim } from "./record-credential.ts";

/** A record together with the names and values that its holder may see. */
export interface NamedRecord {
  readonly state: string;
  readonly holders: readonly { readonly name?: string; readonly share: string }[];
  readonly parcels: readonly Parcel[];
  readonly entries: readonly {
    readonly id: string;
    readonly kind: string;
    readonly name?: string;
    readonly amount?: number | undefined;
    readonly currency?: string | undefined;
  }[];
  readonly fields: readonly { readonly name: string; readonly value?: string }[];
}

/** @param cutoffDates for "before" claims, which do not reveal the date itself: "2008" or "2008-06-30" */
export function claimsOf(record: NamedRecord, cutoffDates: readonly string[] = []): CredentialClaim[] {
  const { state, holders, parcels, entries, fields } = record;
  const visibleFields = fields.flatMap(({ name, value }) =>
    value === undefined || value === removedValue ? [] : [{ name, value }],
  );
  const dates = visibleFields.filter(({ value }) => /^\d{4}-\d\d-\d\d$/.test(value));
  return withUniqueNames([
    { name: "state", value: state },
    ...holders.flatMap(({ name, share }): CredentialClaim[] =>
      name === undefined ? [] : [{ name: `holder ${name}`, value: share }],
    ),
    ...parcels.map((parcel) => ({ name: `parcel ${parcel.number}`, value: describeArea(parcel) ?? true })),
    ...entries.flatMap(({ id, kind, name, amount, currency }): CredentialClaim[] => [
      isMarkKind(kind) ? { name: kind, value: true } : { name: `${kind} ${id}`, value: name ?? true },
      ...(amount === undefined
        ? []
        : [
            { name: `${kind} ${id} amount`, value: currency === undefined ? amount : writeMoney({ amount, currency }) },
          ]),
    ]),
    ...visibleFields,
    ...cutoffDates.flatMap((day) =>
      dates.map(({ name, value }) => ({ name: `${name} before ${day}`, value: value < day })),
    ),
  ]);
}

/** Appends a number to each repeated claim name, since two holders may have the same name. */
function withUniqueNames(claims: readonly CredentialClaim[]): CredentialClaim[] {
  const counts = new Map<string, number>();
  return claims.map((claim) => {
    const count = (counts.get(claim.name) ?? 0) + 1;
    counts.set(claim.name, count);
    return count === 1 ? claim : { ...claim, name: `${claim.name} (${count})` };
  });
}
