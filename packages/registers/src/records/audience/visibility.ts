/**
 * Decides what a viewer may see of a record. Pages, searches, documents, stored files, exports and alerts read the
 * result, and decide nothing themselves. A fact that was not read counts as the one that hides the most.
 */
import {
  type Access,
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
  readonly values?: {
    /** The value of the field that the rule file names under `confidentialBy`. Undefined if it was erased. */
    readonly confidential: string | undefined;
    readonly access: Access;
  };
  readonly image?: {
    /** The value of the field `copy`. */
    readonly copy: string | undefined;
    readonly isUnderReview: boolean;
    /** Whether a feed has brought the image, and a clerk must first release it. */
    readonly awaitsRelease: boolean;
  };
}

/** What a court has hidden from the public. With a seal or an expungement, the record's existence is hidden too. */
type Secrecy = "none" | "content" | "existence" | "sealed" | "expunged";

export interface RecordVisibility {
  /** All that the viewer sees of the record. Empty if they may not know that it exists. */
  readonly grants: Grants;
  /** What everybody sees of it. */
  readonly publicGrants: Grants;
  readonly secrecy: Secrecy;
  /** What the kind of a recorded document allows the public, such as nothing of a military discharge. */
  readonly access: Access;
  /** Whether the record is sealed, and the viewer is not among those who still see it. */
  readonly isSealedAway: boolean;
  /** Whether the viewer sees only the number, because the record was removed. */
  readonly isNumberOnly: boolean;
  /** Whether the viewer sees the names in the register's other records, but not in this one. */
  readonly hidesNames: boolean;
  /** Whether the viewer's own role or right shows every name and value, as stored files and exports do. */
  readonly seesAllValues: boolean;
}

export interface ImageVisibility {
  /** What a certified copy shows. `for-clerk`: the image of a restricted kind, since a clerk sees who asks for it. */
  readonly image: "as-recorded" | "for-clerk" | "withheld";
  /** Whether the viewer gets no image for now, whatever the field `copy` says. */
  readonly isImageWithdrawn: boolean;
  /** Whether anybody may have the scan exactly as it is stored: nothing is withheld, blacked out or left out. */
  readonly isScanPublic: boolean;
  /** Whether the viewer may learn that a file is the record's scan. That could confirm a guess at a hidden part. */
  readonly confirmsScan: boolean;
}

export function decideVisibility(
  rules: Rules,
  viewer: Viewer,
  record: RecordState,
  facts: HidingFacts,
): RecordVisibility & ImageVisibility {
  const secrecy = secrecyOf(rules, record, facts);
  const access = facts.values?.access ?? "entitled";
  // A seal takes the place of a removal, so that a judge still sees the entry to end.
  const isRemoved = facts.isRemoved && secrecy !== "sealed";
  const withhold = (grants: Grants): Grants => (isRemoved ? toNumberOnly(grants) : restrictTo(access, grants));

  // Staff are those whose own role or right shows every field. Only a seal takes anything from them.
  const ownGrants = viewerGrantsOf(rules, viewer, [record]);
  const isStaff = isGranted(ownGrants, "field");
  const publicGrants = secrecy === "none" ? withhold(rules.visibility.public) : toSecretGrants(rules, secrecy);
  const allGrants = [...publicGrants, ...(isStaff ? ownGrants : withhold(ownGrants))];
  const grants = isGranted(allGrants, "record") ? allGrants : [];
  const usualGrants = [...rules.visibility.public, ...viewerGrantsOf(rules, viewer)];

  const { copy, isUnderReview = true, awaitsRelease = true } = facts.image ?? {};
  const isWithdrawnFromPublic = facts.isRemoved || isUnderReview || awaitsRelease;
  const isImageWithdrawn = isStaff ? awaitsRelease : isWithdrawnFromPublic;
  const isWholeScan = copy === "whole" && !record.fields.some(({ name }) => name === "counter-pages");

  return {
    grants,
    publicGrants,
    secrecy,
    access,
    isSealedAway: isSealed(rules, record) && !seesSealed(ownGrants),
    isNumberOnly: isRemoved && !isStaff,
    hidesNames: isGranted(usualGrants, "names") && !isGranted(grants, "names"),
    seesAllValues: grantsAllValues(ownGrants),
    image: imageOf(access, isImageWithdrawn, viewer.roles.includes("officers") && isGranted(grants, "field")),
    isImageWithdrawn,
    isScanPublic: hasPublicCopies(rules) && access === "public" && isWholeScan && !isWithdrawnFromPublic,
    confirmsScan: isGranted(grants, "field") || (isGranted(grants, "field", "copy") && copy === "whole"),
  };
}

export const grantsAllValues = (grants: Grants): boolean => isGranted(grants, "field") && isGranted(grants, "names");

/** A value that is misspelled or erased counts as the strictest. */
function secrecyOf(rules: Rules, record: RecordState, { values }: HidingFacts): Secrecy {
  if (isExpunged(rules, record)) return "expunged";
  if (isSealed(rules, record)) return "sealed";
  if (values === undefined) return "existence";
  if (!record.fields.some(({ name }) => name === rules.visibility.confidentialBy)) return "none";

  const value = values.confidential?.trim().toLowerCase();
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
function restrictTo(access: Access, grants: Grants): Grants {
  if (access === "public" || isGranted(grants, "field")) return grants;
  // The field `copy` may be older than the restriction, and promise an image.
  if (access === "image-withheld") return grants.filter((grant) => grant !== "field copy");

  return grants.filter((grant) => {
    const [, field = "names"] = /^field (.+)$/.exec(grant) ?? [];
    return grant !== "names" && (field === "names" || isRestrictedFieldPublic(field));
  });
}

function imageOf(access: Access, isWithdrawn: boolean, isClerk: boolean): ImageVisibility["image"] {
  if (access === "public") return isWithdrawn ? "withheld" : "as-recorded";
  return isClerk ? "for-clerk" : "withheld";
}
