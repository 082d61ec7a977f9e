/** What the public gets of a recorded document, by its kind. */
import { getOwn, resolveChoices } from "./profile-labels.ts";
import { type Access, accessLevels, type Profile } from "./register-profile.ts";

/** A discharge of something else, such as a mortgage, is a release, which a title search must find. */
function namesMilitaryDischarge(text: string): boolean {
  const words = text
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
    .trim();
  if (/\b(dd ?(form ?)?21[45]|ngb ?(form ?)?22)\b|^(disch(arges?)?|military)( papers?| records?)?$/.test(words))
    return true;
  return (
    /\b(mil|milit\w*|vets?|veteran\w*|soldiers?|honou?rable|army|navy|armed|service)\b/.test(words) &&
    /\b(dis|disc|disch\w*|separation|baja|licenciamiento)\b/.test(words)
  );
}

function isMilitaryDischarge({ fields }: Profile, kind: string): boolean {
  const labels = Object.values(getOwn(fields["kind"]?.choices, kind) ?? {});
  return [kind, ...labels].some((text) => namesMilitaryDischarge(String(text)));
}

/**
 * A kind that the profile leaves out is public, unless it is called a military discharge: so one is withheld in a
 * register that is older than this setting, and in one whose recorder has not thought of it.
 * @param oldKind what an imported document was called. The register may have had no better kind for it than "other"
 */
export function accessOf(profile: Profile, typedKind: string, oldKind = ""): Access {
  const kind = resolveChoices(profile, { kind: typedKind })["kind"]?.toLowerCase() ?? "";
  const own = getOwn(profile.access, kind) ?? (isMilitaryDischarge(profile, kind) ? "entitled" : "public");
  if (kind === "release" || isMilitaryDischarge(profile, kind) || !namesMilitaryDischarge(oldKind)) return own;
  const [, ofDischarges = "entitled"] =
    Object.entries(profile.access ?? {}).find(([other]) => isMilitaryDischarge(profile, other)) ?? [];
  return accessLevels.indexOf(own) > accessLevels.indexOf(ofDischarges) ? own : ofDischarges;
}

/** Whether the public still gets this field of a document for entitled persons. These explain its number, and name nobody. */
export function isRestrictedFieldPublic(field: string): boolean {
  return ["kind", "old-kind", "recorded", "book", "pages", "fee", "counter-wrong"].includes(field);
}
