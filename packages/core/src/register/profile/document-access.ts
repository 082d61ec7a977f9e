/** What the public gets of a recorded document, by its kind. */
import { getOwn, resolveChoices } from "./profile-labels.ts";
import { type Access, accessLevels, type Profile } from "./register-profile.ts";

const toWords = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
    .trim();

const dischargePattern = /\b(dis|disc|disch\w*|separation|baja|licenciamiento)\b/;

/** No release of a debt is called so. */
function isPlainlyMilitary(words: string): boolean {
  if (/\b(dd ?(form ?)?21[45]|ngb ?(form ?)?22)\b|^military( papers?| records?)?$/.test(words)) return true;
  return /\b(mil|milit\w*|honou?rable)\b/.test(words) && dischargePattern.test(words);
}

/** A discharge of something else, such as a mortgage, is a release, which a title search must find. */
function isLikelyMilitary(words: string): boolean {
  if (isPlainlyMilitary(words) || /^disch(arges?)? (papers?|records?)$/.test(words)) return true;
  return /\b(vets?|veteran\w*|soldiers?|army|navy|armed|service)\b/.test(words) && dischargePattern.test(words);
}

/** A veteran's in some offices, and a mortgage's in others. */
const isBareDischarge = (words: string): boolean => /^disch(arges?)?$/.test(words);

function classifyKind({ fields }: Profile, kind: string): "military" | "ambiguous" | "release" | "other" {
  const names = [kind, ...Object.values(getOwn(fields["kind"]?.choices, kind) ?? {})].map((text) =>
    toWords(String(text)),
  );
  if (kind === "release") return names.some(isPlainlyMilitary) ? "military" : "release";
  if (names.some(isLikelyMilitary)) return "military";
  return names.some(isBareDischarge) ? "ambiguous" : "other";
}

/**
 * A kind that the profile leaves out is public, unless it is called a military discharge: so one is withheld in a
 * register that is older than this setting, and in one whose recorder has not thought of it.
 * @param oldKind what an imported document was called. The register may have had no better kind for it than "other"
 */
export function accessOf(profile: Profile, typedKind: string, oldKind = ""): Access {
  const kind = resolveChoices(profile, { kind: typedKind })["kind"]?.toLowerCase() ?? "";
  const kindClass = classifyKind(profile, kind);
  const own = getOwn(profile.access, kind) ?? (["military", "ambiguous"].includes(kindClass) ? "entitled" : "public");
  const oldWords = toWords(oldKind);
  const wasMilitary =
    kindClass === "other" ? isLikelyMilitary(oldWords) || isBareDischarge(oldWords) : isPlainlyMilitary(oldWords);
  if (kindClass === "military" || !wasMilitary) return own;
  const ofDischarges = Object.entries(profile.access ?? {}).flatMap(([other, level]) =>
    classifyKind(profile, other) === "military" ? level : [],
  );
  if (ofDischarges.length === 0) return "entitled";
  return accessLevels.findLast((level) => level === own || ofDischarges.includes(level)) ?? "entitled";
}

/** The fields that decide a document's access. */
export const kindFields: readonly string[] = ["kind", "old-kind"];

/** @param values a record's, by field. An erased one is undefined, and may have been the strictest kind */
export function accessOfRecord(profile: Profile, values: Readonly<Record<string, string | undefined>>): Access {
  const isErased = kindFields.some((field) => Object.hasOwn(values, field) && values[field] === undefined);
  return isErased ? "entitled" : accessOf(profile, values["kind"] ?? "", values["old-kind"]);
}

/** Whether the public still gets this field of a document for entitled persons. These explain its number, and name nobody. */
export function isRestrictedFieldPublic(field: string): boolean {
  return ["kind", "old-kind", "recorded", "book", "pages", "fee", "counter-wrong"].includes(field);
}
