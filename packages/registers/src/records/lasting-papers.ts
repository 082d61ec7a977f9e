/**
 * Finds the papers that stay current through a step, because it changes nothing that they say (docs/format/standing.md).
 * An extract prints its record's history, so it never does.
 */

import { isDeepStrictEqual } from "node:util";
import { credentialContentType } from "@attestry/core/credential";
import { isBlockingKind, isSealed, type Mistake } from "@attestry/core/internal/register";
import {
  isNameField,
  nameFieldOf,
  partiesOf,
  partyOf,
  type RecordState,
  type Rules,
  versionStatus,
} from "@attestry/core/register";
import { readPaper } from "../store/state/hidden-papers.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** These entries say who may order papers, and that somebody has asked for a correction. Neither is a fact of the record. */
const proceduralKinds: readonly string[] = ["entitled", "correction"];

type Selection = (name: string) => boolean;

/** What a paper with these fields and kinds of entry says. A seal or a freeze counts for every paper. */
function factsOf(rules: Rules, record: RecordState, hasField: Selection, hasParty: Selection): object {
  const holders = hasParty("holders") ? record.holders : [];
  const isFreeze = (kind: string): boolean => isBlockingKind(rules, kind) && !proceduralKinds.includes(kind);
  const entries = record.entries.filter(({ kind }) => hasParty(kind) || isFreeze(kind));
  const nameFields = [...holders, ...entries].flatMap(({ party }) => (party ? nameFieldOf(party) : []));
  const decisiveFields = [rules.expires, rules.visibility.confidentialBy, ...nameFields];
  const fields = record.fields.filter(({ name }) => decisiveFields.includes(name) || hasField(name));
  const { state, parcels, links } = record;
  const digests = Object.fromEntries(fields.map(({ name, digest }) => [name, digest]));
  return { state, parcels, links, holders, entries, digests, isSealed: isSealed(rules, record) };
}

/**
 * Which kinds of paper say the same of both versions of a record.
 * @param history all rules that the register has had, the newest last. A paper does not show under which it was issued
 */
export function findUnchangedKinds(
  history: readonly Rules[],
  before: RecordState,
  after: RecordState,
): { readonly certificate: boolean; readonly credential: boolean } {
  const rules = history.at(-1) as Rules;
  const isSame = (hasField: Selection, hasParty: Selection): boolean =>
    isDeepStrictEqual(factsOf(rules, before, hasField, hasParty), factsOf(rules, after, hasField, hasParty));
  const certificates = history.flatMap((each) => Object.values(each.certificates));
  return {
    certificate: isSame(
      (field) => certificates.some(({ fields }) => fields.includes(field)),
      (kind) => certificates.some(({ parties }) => parties.includes(kind)),
    ),
    credential: isSame(
      (field) => !isNameField(field),
      (kind) => !proceduralKinds.includes(kind),
    ),
  };
}

/**
 * Call it before the step is registered. Returns the papers' entries.
 * @param mistake set if the step is a correction
 * @throws UNAVAILABLE_MISMATCH
 */
export async function findLastingPapers(
  context: ReadContext,
  after: RecordState,
  mistake: Mistake | undefined,
): Promise<number[]> {
  const { reader, ruleBook } = context;
  const { register, number } = after;
  const { rules } = ruleBook.current(register);
  if (after.version === 1 || Object.keys(rules.certificates).length === 0) return [];
  const papers = (await reader.readItem("extracts", register, number)) ?? [];
  const before = papers.length === 0 ? undefined : await reader.readRecord(register, number);
  if (before === undefined) return [];
  const history = [...ruleBook.history(register).map((file) => file.rules), rules];
  const unchanged = findUnchangedKinds(history, before, after);
  if (!unchanged.certificate && !unchanged.credential) return [];
  const endedSince = await findOldestEndedEntry(context, before, after);
  const mistakenVersions = mistake ? await listMistakenVersions(context, before, after, mistake) : [];
  const lasting: number[] = [];
  let followsCertificatePages = false;
  for (const { entry, version } of papers) {
    const statement = await readPaper(context, entry);
    const isCredential = statement.contentType === credentialContentType;
    const isCertificate = isCertificatePages(statement) || (!isCredential && followsCertificatePages);
    followsCertificatePages = isCertificatePages(statement);
    if (mistakenVersions.includes(version)) continue;
    if (isCredential ? unchanged.credential && entry < endedSince : isCertificate && unchanged.certificate)
      lasting.push(entry);
  }
  return lasting;
}

/**
 * The versions whose papers should not have been issued, although they say nothing wrong: the step that ordered them is
 * canceled, or they may have gone to somebody who was on the record by mistake.
 */
async function listMistakenVersions(
  { reader, ruleBook }: ReadContext,
  before: RecordState,
  after: RecordState,
  { application, isCanceled }: Mistake,
): Promise<number[]> {
  const history = await reader.readSteps(before.register, before.number);
  const mistakeIndex = history.findIndex(({ number }) => number === application);
  const strangers = [...partiesOf(before)].filter((party) => !partiesOf(after).has(party));
  const certificates = Object.values(ruleBook.current(before.register).rules.certificates);

  return history.flatMap(({ parsedStep, registeredStep }, index) => {
    const isOrder = certificates.some(({ steps }) => steps.includes(parsedStep.name));
    const signers = registeredStep.approvals.map(({ key }) => partyOf(key));
    const isCanceledOrder = isOrder && isCanceled && index === mistakeIndex;
    const isForStranger = index >= mistakeIndex && strangers.some((party) => !isOrder || signers.includes(party));
    return isCanceledOrder || isForStranger ? index + 1 : [];
  });
}

/** Whether the entry is the second of a certificate that no step has replaced. */
export async function isCurrentCertificate(
  context: ReadContext,
  { register, number }: RecordState,
  entryIndex: number,
): Promise<boolean> {
  const papers = (await context.reader.readItem("extracts", register, number)) ?? [];
  const previous = papers[papers.findIndex(({ entry }) => entry === entryIndex) - 1];
  return previous !== undefined && isCertificatePages(await readPaper(context, previous.entry));
}

/** A certificate has two entries in a row. Unlike an extract's, the first lacks the claim `extract`. */
function isCertificatePages({ contentType, extract }: { contentType?: unknown; extract?: unknown }): boolean {
  return contentType !== credentialContentType && extract === undefined;
}

/** Where the log has the oldest of the entries that the step ends. A credential from after that has it as a claim. */
async function findOldestEndedEntry({ reader }: ReadContext, before: RecordState, after: RecordState): Promise<number> {
  const ended = before.entries.filter(({ id }) => !after.entries.some((entry) => entry.id === id));
  const steps = ended.length === 0 ? [] : await reader.readSteps(before.register, before.number);
  return Math.min(...ended.map(({ id }) => steps.find(({ number }) => id.startsWith(`${number}.`))?.entry ?? 0));
}

/**
 * As `versionStatus`, but a certificate that has lasted through the later steps is current.
 * @param entryIndex the paper's. Without it the status is unknown if a paper of that version has lasted
 */
export async function readPaperStatus(
  { reader, ruleBook }: ReadContext,
  record: RecordState,
  version: number,
  entryIndex?: number,
): Promise<ReturnType<typeof versionStatus> | "unknown"> {
  const { register, number } = record;
  const { rules } = ruleBook.current(register);
  const status = versionStatus(record, version, rules);
  if (status !== "outdated" || Object.keys(rules.certificates).length === 0) return status;
  const papers = (await reader.readItem("extracts", register, number)) ?? [];
  if (entryIndex !== undefined) return papers.some(({ entry }) => entry === entryIndex) ? "current" : status;
  return papers.some((paper) => paper.version === version) ? "unknown" : status;
}
