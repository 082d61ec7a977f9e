/**
 * Withholds a counter's documents by their kinds. That is decided at each reading, so it also holds for what was recorded
 * before the kind was restricted, imported, or corrected to that kind.
 */
import { type Access, accessOfRecord, isRestrictedFieldPublic, kindFields } from "@attestry/core/internal/register";
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import type { ReadContext } from "../../store/state/register-context.ts";
import { isRemovedFrom, toNumberOnly } from "./withdrawals.ts";

/** @throws UNAVAILABLE_MISMATCH */
export async function readAccess(context: ReadContext, record: RecordState): Promise<Access> {
  if (context.ruleBook.current(record.register).rules.kind !== "recorder") return "public";
  const fields = record.fields.filter(({ name }) => kindFields.includes(name));
  const [profile, findOpening] = await Promise.all([
    context.profiles.readParsed(record.register),
    context.loadSecrets().then((secrets) =>
      secrets.decryptAll(
        fields.map(({ digest }) => digest),
        undefined,
        [record],
      ),
    ),
  ]);
  return accessOfRecord(
    profile,
    Object.fromEntries(fields.map(({ name, digest }) => [name, findOpening(digest)?.value])),
  );
}

/**
 * What is left of the grants on this record. Those who are granted every field, as staff are, lose nothing.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function withholdRestricted(context: ReadContext, record: RecordState, grants: Grants): Promise<Grants> {
  if (isRemovedFrom(context, record, grants)) return toNumberOnly(grants);
  if (isGranted(grants, "field")) return grants;
  const access = await readAccess(context, record);
  if (access === "public") return grants;
  // The field `copy` may be older than the restriction, and promise an image.
  if (access === "image-withheld") return grants.filter((grant) => grant !== "field copy");
  return grants.filter((grant) => {
    const [, field = "names"] = /^field (.+)$/.exec(grant) ?? [];
    return grant !== "names" && (field === "names" || isRestrictedFieldPublic(field));
  });
}
