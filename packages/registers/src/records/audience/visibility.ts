/**
 * Decides what a viewer may see of a record. Pages, searches, documents, stored files, exports and alerts read the
 * result. A fact that was not read counts as the one that hides the most.
 */
import {
  type Access,
  canHideRecords,
  feedStepNameOf,
  hasPublicCopies,
  isExpunged,
  isRestrictedFieldPublic,
  isSealed,
  seesSealed,
} from "@attestry/core/internal/register";
import { type Grants, isGranted, type RecordState, type Rules } from "@attestry/core/register";
import type { Viewer } from "../../model/viewer.ts";
import { viewerGrantsOf } from "./viewer-grants.ts";

/** What can hide a record, besides its rules and its entries. */
export interface HidingFacts {
  /** Whether the record has vanished from the agency's own system, and a person has accepted that. */
  readonly isRemoved: boolean;
  /** Hides as much as a removal. Where the record could be a sealed one, it hides its existence too. */
  readonly isUnpublished?: boolean;
  /** The value of the field that the rule file names under `confidentialBy`. */
  readonly confidential?: string | undefined;
  readonly access?: Access | undefined;
  /** The value of the field `copy`. */
  readonly copy?: string | undefined;
  readonly isUnderReview?: boolean;
  /** Whether a feed has brought the image, and a clerk must first release it. */
  readonly awaitsRelease?: boolean;
}

/** What a court has hidden from the public. With a seal or an expungement, the record's existence is hidden too. */
type Secrecy = "none" | "content" | "existence" | "sealed" | "expunged";

export interface RecordVisibility {
  /** All that the viewer sees on the record's page. Empty if they may not know that the record exists. */
  readonly grants: Grants;
  /** The part of `grants` that everybody has. */
  readonly publicGrants: Grants;
  /** The part that comes from the viewer's roles, offices and rights in the record. */
  readonly ownGrants: Grants;
  /** What a list of all records shows, such as the day book. A right in the record does not count there. */
  readonly listGrants: Grants;
  readonly secrecy: Secrecy;
  /** What the kind of a recorded document allows the public, such as nothing of a military discharge. */
  readonly access: Access;
  /** Whether the record is sealed, and the viewer is not among those who still see it. */
  readonly isHiddenBySeal: boolean;
  /** Whether searches and maps show only the number, because the record was removed. */
  readonly isNumberOnly: boolean;
  /** Whether the viewer sees the names in a recorder's other documents, but not in this one. */
  readonly hidesNames: boolean;

  /** Whether the viewer may learn that a file is the record's scan. That could confirm a guess at a hidden part. */
  readonly confirmsScan: boolean;
  /** What a certified copy shows. `for-clerk`: the image of a restricted kind, since a clerk sees who asks for it. */
  readonly image: "as-recorded" | "for-clerk" | "withheld";
  /** Whether the viewer gets no image for now, whatever the field `copy` says. */
  readonly isImageWithdrawn: boolean;
  /** Whether anybody may have the scan exactly as it is stored: nothing is withheld, blacked out or left out. */
  readonly isScanPublic: boolean;
}

export function decideVisibility(
  rules: Rules,
  viewer: Viewer,
  record: RecordState,
  facts: HidingFacts,
): RecordVisibility {
  const { isUnpublished = false, access = "entitled", copy, isUnderReview = true, awaitsRelease = true } = facts;
  const isRemoved = facts.isRemoved || isUnpublished;
  const secrecy = secrecyOf(rules, record, facts.confidential);
  const withhold = (grants: Grants): Grants => (isRemoved ? toNumberOnly(grants) : restrictTo(access, grants));

  // A removal takes nothing from the viewer's own grants, since a court must still be able to seal the record.
  const audienceGrants = viewerGrantsOf(rules, viewer, [record]);
  const ownGrants = restrictTo(access, audienceGrants);
  const isOpen = secrecy === "none" && (isRemoved || facts.access !== undefined);
  const usualGrants = isOpen ? withhold(rules.visibility.public) : toSecretGrants(rules, secrecy);
  const publicGrants = isUnpublished && canHideRecords(rules) ? [] : usualGrants;
  const grants = isGranted([...publicGrants, ...ownGrants], "record") ? [...publicGrants, ...ownGrants] : [];

  // Staff are those whose role or office shows every field, in this record and in all others.
  const registerGrants = viewerGrantsOf(rules, viewer);
  const officeGrants = audienceGrants.filter((grant) => registerGrants.includes(grant));
  const isStaff = isGranted(officeGrants, "field");
  const listedGrants = [...(canHideRecords(rules) ? [] : rules.visibility.public), ...officeGrants];
  const usuallySeesNames = isGranted([...rules.visibility.public, ...registerGrants], "names");

  const isWithdrawnFromPublic = isRemoved || isUnderReview || awaitsRelease;
  const isImageWithdrawn = isStaff ? awaitsRelease : isWithdrawnFromPublic;
  const isWholeScan = copy === "whole" && !record.fields.some(({ name }) => name === "counter-pages");

  return {
    grants,
    publicGrants,
    ownGrants,
    listGrants: isStaff ? listedGrants : withhold(listedGrants),
    secrecy,
    access,
    isHiddenBySeal: isSealed(rules, record) && !seesSealed(audienceGrants),
    isNumberOnly: isRemoved && !isStaff,
    hidesNames: access === "entitled" && usuallySeesNames && !isGranted(grants, "names"),

    confirmsScan: isGranted(grants, "field") || (isGranted(grants, "field", "copy") && copy === "whole"),
    image: imageOf(access, isImageWithdrawn, viewer.roles.includes("officers") && isGranted(grants, "field")),
    isImageWithdrawn,
    isScanPublic:
      hasPublicCopies(rules) &&
      !rules.revoked.includes(record.state) &&
      access === "public" &&
      isWholeScan &&
      !isWithdrawnFromPublic,
  };
}

/** A stored file or an export may show any of its record's names and values. */
export const grantsAllValues = (grants: Grants): boolean => isGranted(grants, "field") && isGranted(grants, "names");

/** A value that is misspelled or erased counts as the strictest. */
export function secrecyOf(rules: Rules, record: RecordState, confidential: string | undefined): Secrecy {
  if (isExpunged(rules, record)) return "expunged";
  if (isSealed(rules, record)) return "sealed";
  if (!record.fields.some(({ name }) => name === rules.visibility.confidentialBy)) return "none";

  const value = confidential?.trim().toLowerCase();
  if (value === "no") return "none";
  return value === "content" ? value : "existence";
}

function toSecretGrants({ visibility }: Rules, secrecy: Secrecy): Grants {
  return secrecy === "content" && isGranted(visibility.public, "record") ? ["record"] : [];
}

/** What is left of the grants on a removed record. The removal's own application is what tells its subscribers. */
function toNumberOnly(grants: Grants): Grants {
  const removal = feedStepNameOf("removal");
  return [
    ...(["record", "state", "step"] as const).filter((part) => isGranted(grants, part)),
    ...grants.filter((grant) => /^(state|step) /.test(grant)),
    ...(isGranted(grants, "application", removal) ? [`application ${removal}`] : []),
  ];
}

/** What is left of the grants on a document of a restricted kind. A grant of every field is never restricted. */
export function restrictTo(access: Access, grants: Grants): Grants {
  if (access === "public" || isGranted(grants, "field")) return grants;
  // The field `copy` may be older than the restriction, and promise an image.
  if (access === "image-withheld") return grants.filter((grant) => grant !== "field copy");

  return grants.filter((grant) => {
    const [, field = "names"] = /^field (.+)$/.exec(grant) ?? [];
    return grant !== "names" && (field === "names" || isRestrictedFieldPublic(field));
  });
}

function imageOf(access: Access, isWithdrawn: boolean, isClerk: boolean): RecordVisibility["image"] {
  if (access === "public") return isWithdrawn ? "withheld" : "as-recorded";
  return isClerk ? "for-clerk" : "withheld";
}
