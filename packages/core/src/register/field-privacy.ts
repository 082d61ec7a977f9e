/** What a form may promise about a value. It follows from the rule file alone. */
import type { Rules } from "./register-rules.ts";
import { type Grants, isGranted } from "./visibility.ts";
import { isMarkKind } from "./vital-records.ts";

export interface FieldPrivacy {
  /** The widest audience that reads the value once it is registered. */
  readonly readers: "public" | "parties" | "office";
  /** Whether a certificate that leaves the office prints it. */
  readonly isCertified: boolean;
}

/** @param field undefined for the names of parties */
export function privacyOf({ visibility, certificates }: Rules, field?: string): FieldPrivacy {
  const isVisibleTo = (grants: Grants): boolean =>
    field === undefined ? isGranted(grants, "names") : isGranted(grants, "field", field);
  let readers: FieldPrivacy["readers"] = "office";
  if (isVisibleTo(visibility.public)) readers = "public";
  else if (isVisibleTo(visibility.recordParties)) readers = "parties";
  return {
    readers,
    isCertified: Object.values(certificates).some(
      (certificate) =>
        certificate.for !== "staff" &&
        (field === undefined ? !certificate.parties.every(isMarkKind) : certificate.fields.includes(field)),
    ),
  };
}
