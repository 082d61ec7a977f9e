/** Puts a feed's setting `publishes` into the register's rules (docs/format/feed.md). */
import { AttestryError } from "@attestry/core";
import {
  canHideRecords,
  confirmsFiles,
  publicationOf,
  publishableGrantsOf,
  withoutProofsOnly,
  withProofsOnly,
} from "@attestry/core/internal/register";
import { type Grants, parseRules, type Rules } from "@attestry/core/register";

/** Owners and officials keep what they saw as members of the public. */
function withOwnGrants(rules: Rules): Rules {
  const { visibility, officials } = rules;
  const publicGrants = publishableGrantsOf(rules);
  // Where single records are hidden from the public, a grant of their own would show them more than before.
  if (publicGrants.length === 0 || canHideRecords(rules) || rules.kind === "recorder") return rules;
  const extend = (grants: Grants = []): Grants =>
    grants.includes("all") ? grants : [...new Set([...grants, ...publicGrants])];
  const offices = Object.keys(officials).map((office) => [office, extend(visibility.offices[office])]);
  return {
    ...rules,
    visibility: {
      ...visibility,
      recordParties: extend(visibility.recordParties),
      officers: extend(visibility.officers),
      auditors: extend(visibility.auditors),
      offices: Object.fromEntries(offices),
    },
  };
}

/** Rules that do not state their visibility have a default, which may name steps that they lack. */
function withVisibility(text: string, { visibility, steps }: Rules): string {
  const recordParties = visibility.recordParties.filter((grant) => {
    const [, step] = /^(?:step|application) (.+)$/.exec(grant) ?? [];
    return step === undefined || step in steps;
  });
  return `${JSON.stringify({ ...JSON.parse(text), visibility: { ...visibility, recordParties } }, undefined, 2)}\n`;
}

/** The rule file with that choice. Without a choice, the public sees no record. @throws MALFORMED_REQUEST */
export function withPublication(text: string, publishes: "proofs" | "records" | undefined): string {
  const rules = parseRules(text);
  if (publishes === "records") return confirmsFiles(rules) ? withVisibility(text, withoutProofsOnly(rules)) : text;
  if (publishes === undefined && publicationOf(rules) === "nothing") return text;

  const [kind] = Object.entries(rules.certificates).find(([, certificate]) => certificate.for === "anybody") ?? [];
  if (kind !== undefined)
    throw new AttestryError(
      "MALFORMED_REQUEST",
      `The register gives its certificate "${kind}" to anybody. For proofs only, first change in its rules who gets that.`,
    );
  return withVisibility(text, withProofsOnly(confirmsFiles(rules) ? rules : withOwnGrants(rules)));
}
