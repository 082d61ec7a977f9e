/** The case that a package belongs to, and which custody events it therefore shows. */
import { AttestryError } from "@attestry/core";
import { can, normalizeCaseNumber, type Principal, permittedCaseNumbers } from "@attestry/notary/internal/access";
import {
  type AttributedRecord,
  type CaseAttribution,
  distinctCases,
  includesCase,
  isWithinCases,
  type Vault,
  type VaultCase,
} from "@attestry/vault/internal/vault";
import type { Disclosure } from "../disclosure-collections.ts";

export interface ScopeRequest {
  readonly exhibits: readonly string[];
  /** Default: the one case that the exhibits share. */
  readonly case?: string | undefined;
  /** Log entries of events to withhold, although they are of this case. */
  readonly withhold?: readonly number[] | undefined;
  /** Log entries of undecided events to show. */
  readonly reveal?: readonly number[] | undefined;
}

export interface PackageScope {
  readonly caseFile: VaultCase | undefined;
  /** The cases that the sender could choose. */
  readonly choices: readonly VaultCase[];
  /** Whether the sender may read the event. */
  isVisible(record: AttributedRecord): boolean;
  /** `undecided`: it may be of this case or of another, and is withheld unless the sender reveals it. */
  stateOf(record: AttributedRecord): "shown" | "undecided" | "withheld";
  /** With the sender's decisions. */
  isShown(record: AttributedRecord): boolean;
}

const refusalError = (message: string, fault: string): AttestryError =>
  new AttestryError("MALFORMED_REQUEST", message, { data: { fault } });

/** The normalized numbers of the only cases in which the principal may hand evidence over; undefined if in all. */
export function exportCasesOf(principal: Principal): string[] | undefined {
  return can(principal, "object:export") ? undefined : permittedCaseNumbers(principal, "object:export");
}

/** The cases that are in every list, apart from the empty lists. */
function sharedCasesOf(lists: readonly (readonly VaultCase[])[]): VaultCase[] {
  const [first = [], ...others] = lists.filter((cases) => cases.length > 0);
  return first.filter(({ id }) => others.every((cases) => cases.some((other) => other.id === id)));
}

/** @throws MALFORMED_REQUEST for a case that is not one of the choices */
export async function readPackageScope(vault: Vault, sender: Principal, request: ScopeRequest): Promise<PackageScope> {
  const { withhold = [], reveal = [] } = request;
  const senderCases = exportCasesOf(sender);
  const caseLists = await Array.fromAsync(request.exhibits, async (id) => (await vault.readExhibit(id)).cases);
  const choices = sharedCasesOf(caseLists).filter(
    (choice) => senderCases === undefined || includesCase([choice], senderCases),
  );
  const requested = request.case === undefined ? undefined : [normalizeCaseNumber(request.case)];
  const candidates = choices.filter((choice) => requested === undefined || includesCase([choice], requested));
  const caseFile = candidates.length === 1 ? candidates[0] : undefined;
  if (requested !== undefined && caseFile === undefined)
    throw refusalError("Not all of these exhibits are in that case. File them in it, or leave them out.", "case");
  const numbers = caseFile === undefined ? [] : [normalizeCaseNumber(caseFile.number)];
  const isVisible = (record: AttributedRecord): boolean =>
    senderCases === undefined || isWithinCases(record, senderCases);
  const stateOf: PackageScope["stateOf"] = (record) => {
    if (isWithinCases(record, numbers)) return "shown";
    return isVisible(record) && (record.isUnfiled || includesCase(record.cases, numbers)) ? "undecided" : "withheld";
  };
  const isShown = (record: AttributedRecord): boolean =>
    !withhold.includes(record.entryIndex) &&
    (stateOf(record) === "shown" || (stateOf(record) === "undecided" && reveal.includes(record.entryIndex)));
  return { caseFile, choices, isVisible, stateOf, isShown };
}

/**
 * As `readPackageScope`, for a package that is about to be made of these objects.
 * @throws MALFORMED_REQUEST if the sender needs a case, or has decided on an event that is not theirs to decide
 */
export async function requirePackageScope(
  vault: Vault,
  sender: Principal,
  request: ScopeRequest,
  objectIds: readonly string[],
): Promise<PackageScope> {
  const scope = await readPackageScope(vault, sender, request);
  if (scope.caseFile === undefined && exportCasesOf(sender) !== undefined)
    throw refusalError('Name the one case that this is for, as "case". All exhibits must be in it.', "case");
  const { withhold = [], reveal = [] } = request;
  if (withhold.length + reveal.length === 0) return scope;
  const records = (await Array.fromAsync(objectIds, (id) => vault.readCustodyByCase(id))).flat();
  const states = new Map(records.map((record) => [record.entryIndex, scope.stateOf(record)]));
  const wrongEntry =
    withhold.find((index) => !states.has(index)) ??
    reveal.find((index) => (states.get(index) ?? "withheld") === "withheld");
  if (wrongEntry === undefined) return scope;
  throw refusalError(
    `Entry ${wrongEntry} is no event of these exhibits, or is another case's. See the preview.`,
    "event",
  );
}

/** A disclosure's case is that of its events. One that has none yet may be of any case that its exhibits are in. */
export async function readDisclosureCases(vault: Vault, { id, exhibits }: Disclosure): Promise<CaseAttribution> {
  const lists: (readonly VaultCase[])[] = [];
  for (const exhibit of exhibits.split(" ")) {
    const records = await vault.readCustodyByCase(exhibit);
    const record = records.find(({ event }) => event.action === "disclosed" && event.order === `Disclosure ${id}`);
    if (!record?.isUnfiled) lists.push((record ?? (await vault.readExhibit(exhibit))).cases);
  }
  const shared = sharedCasesOf(lists);
  const cases = shared.length > 0 ? shared : distinctCases(lists.flat());
  return { cases, isUnfiled: cases.length === 0 };
}
