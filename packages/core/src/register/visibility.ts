/**
 * Who sees what in a register: the member `visibility` of a rule file (docs/format/register.md). Each audience has a
 * list of grants. What is not listed is hidden.
 *
 * This is part of the rules so that an administrator alone cannot widen access, where changes of rules need officials'
 * approval.
 */
import { checkJson, exactObject, orUndefined, v } from "../json/json-schema.ts";
import { namedMembersSchema, nameListSchema, nameSchema, refuseRules, rulesError } from "./rule-schemas.ts";

/** The parts of a register that can be shown. */
const registerParts = [
  "record",
  "count",
  "state",
  "step",
  "application",
  "holders",
  "entries",
  "parcels",
  "links",
  "field names",
  "orders",
  "field",
  "names",
] as const;
export type Part = (typeof registerParts)[number];

/** The parts that are stored encrypted. */
const encryptedParts: readonly Part[] = ["field", "names"];

/** A part ("field"), one item of a part ("field place"), "all", or "all but values". */
export type Grants = readonly string[];

export interface Visibility {
  /** Everybody. */
  readonly public: Grants;
  /** The grants of parties with a share in the record or an entry on it. */
  readonly recordParties: Grants;
  /** What an application's parties see of the values submitted with it. They always see the application itself. */
  readonly applicationParties: Grants;
  /** Users with the role `registrar`. */
  readonly officers: Grants;
  /** Users with the role `auditor`. */
  readonly auditors: Grants;
  /** By office: the grants of those who hold it. */
  readonly offices: Readonly<Record<string, Grants>>;
  /** The field that makes a record confidential; undefined if none can be. */
  readonly confidentialBy: string | undefined;
}

/** Whether the grants show the whole part, or that item of it. */
export function isGranted(grants: Grants, part: Part, item?: string): boolean {
  return grants.some(
    (grant) =>
      grant === "all" ||
      grant === part ||
      (grant === "all but values" && !encryptedParts.includes(part)) ||
      (item !== undefined && grant === `${part} ${item}` && grant !== "field names"),
  );
}

/** Whether the grants show the part, or at least one item of it. */
export function isPartlyGranted(grants: Grants, part: "step" | "application"): boolean {
  return isGranted(grants, part) || grants.some((grant) => grant.startsWith(`${part} `));
}

/** Whether the grants show all that a decision of the rules engine can reveal about a record. */
export function coversDecisions(grants: Grants): boolean {
  return (["record", "state", "holders", "entries"] as const).every((part) => isGranted(grants, part));
}

/** Whether everybody may see every record and every application, so that reading needs no pass. */
export function isPublicRegister({ visibility }: { readonly visibility: Visibility }): boolean {
  const { public: grants } = visibility;
  return !canHideRecords({ visibility }) && coversDecisions(grants) && isGranted(grants, "application");
}

/** An audience that lists this grant keeps its grants on a sealed record. "all" does not include it. */
const sealedGrant = "field under seal";

export function seesSealed(grants: Grants): boolean {
  return grants.includes(sealedGrant);
}

/** Whether the rules name who sees a sealed record. If they do not, no entry hides anything. */
export function hasSealing({ visibility }: { readonly visibility: Visibility }): boolean {
  const { recordParties, officers, auditors, offices } = visibility;
  return [recordParties, officers, auditors, ...Object.values(offices)].some(seesSealed);
}

/** Whether a single record can be sealed or made confidential, so that the public's grants do not hold for all. */
export function canHideRecords(rules: { readonly visibility: Visibility }): boolean {
  return rules.visibility.confidentialBy !== undefined || hasSealing(rules);
}

/** A copy shows names, so it is public only where the rules make the names and the field `copy` public. */
export function hasPublicCopies(rules: { readonly visibility: Visibility }): boolean {
  const { public: grants } = rules.visibility;
  return isGranted(grants, "names") && isGranted(grants, "field", "copy") && !canHideRecords(rules);
}

const audiences = ["public", "recordParties", "applicationParties", "officers", "auditors"] as const;

/** @throws MALFORMED_RULES */
export function parseVisibility(value: unknown): Visibility {
  const knownGrants: readonly string[] = [...registerParts, "all", "all but values"];
  const findUnknownGrant = (grants: Grants): string | undefined =>
    grants.find((grant) => !knownGrants.includes(grant) && !/^(state|step|application|field) /.test(grant));
  const grantsSchema = v.pipe(
    nameListSchema,
    v.check(
      (items) => findUnknownGrant(items) === undefined,
      ({ input }) => `"${findUnknownGrant(input)}" is not a grant; use ${knownGrants.join(", ")}`,
    ),
  );
  const visibilitySchema = exactObject({
    ...v.entriesFromList(audiences, grantsSchema),
    offices: namedMembersSchema(grantsSchema),
    confidentialBy: orUndefined(nameSchema),
  });
  return checkJson({ visibility: value }, exactObject({ visibility: visibilitySchema }), rulesError).visibility;
}

/**
 * Refuses grants that name an unknown office, state or step, since a misspelt name would hide something unnoticed. Also
 * refuses to show applications to an audience that may not see everything that a signed step contains.
 */
export function checkVisibility(
  visibility: Visibility,
  rules: { readonly states: readonly string[]; readonly steps: object; readonly officials: object },
): void {
  const grantsByAudience: [string, Grants][] = [
    ...audiences.map((audience): [string, Grants] => [audience, visibility[audience]]),
    ...Object.entries(visibility.offices).map(([office, grants]): [string, Grants] => [`offices.${office}`, grants]),
  ];
  for (const office of Object.keys(visibility.offices))
    if (!(office in rules.officials)) refuseRules("visibility.offices", `"${office}" is not an office of this file`);
  for (const [audience, grants] of grantsByAudience) {
    for (const grant of grants) {
      const [, part, item = ""] = /^(state|step|application) (.+)$/.exec(grant) ?? [];
      if (part === undefined || (part === "state" ? rules.states.includes(item) : item in rules.steps)) continue;
      refuseRules(`visibility.${audience}`, `"${item}" is not a ${part === "state" ? "state" : "step"} of this file`);
    }
    const effectiveGrants = [...visibility.public, ...grants];
    if (!isPartlyGranted(grants, "application")) continue;
    const hiddenPart = partsInSignedStep.find((part) => !isGranted(effectiveGrants, part));
    if (hiddenPart !== undefined)
      refuseRules(
        `visibility.${audience}`,
        `an application shows its signed step, so "${hiddenPart}" must be listed too`,
      );
  }
}

/** The parts that the signed bytes of a step contain. */
const partsInSignedStep: readonly Part[] = ["record", "holders", "entries", "parcels", "links", "field names"];
