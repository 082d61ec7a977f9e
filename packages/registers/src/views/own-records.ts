/** The services for a person without an account: the list of their own records, an extract, a certificate, a credential. */

import { isDeepStrictEqual } from "node:util";
import { AttestryError } from "@attestry/core";
import type { FoundRecord, RegisterRecord } from "@attestry/core/client";
import { legalForceOf } from "@attestry/core/internal/register";
import {
  isGranted,
  isPublicRegister,
  nameFieldOf,
  partiesIn,
  type RecordState,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";
import type { Shown, Viewer } from "../model/viewer.ts";
import { readVisibility } from "../records/audience/read-visibility.ts";
import { withRemovals } from "../records/audience/viewer.ts";
import { grantsWholeRecord, isRecordParty, seesAllRecords, viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import { checkNotWithdrawn } from "../records/audience/withdrawals.ts";
import { decryptNames } from "../records/describe-record.ts";
import {
  type Certification,
  describeCertified,
  describeMissingCertificate,
  findCertifications,
  issueCertificate,
} from "../records/extracts/issue-certificate.ts";
import { registerCredential } from "../records/extracts/issue-credential.ts";
import { checkInForce, type IssueExtractOptions, issueExtract } from "../records/extracts/issue-extract.ts";
import { findRecordsOfParties } from "../records/find-own-records.ts";
import { checkCurrentOnLedger } from "../records/ledger-check.ts";
import { checkUnexpired } from "../records/record-expiry.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { createRegisterView } from "./register-view.ts";

type DocumentOptions = Pick<IssueExtractOptions, "language" | "baseUrl"> & { readonly kind?: string | undefined };
type IssueDocument = (
  register: string,
  number: string,
  options: DocumentOptions,
  viewer: Viewer,
) => Promise<Shown<Uint8Array>>;

export interface OwnRecordService {
  /** The records in which the viewer's keys have a share or an entry, by number. Closed titles are left out. */
  listOwnRecords(
    register: string,
    viewer: Viewer,
  ): Promise<{ readonly records: Shown<FoundRecord>[]; readonly incomplete?: true }>;
  /**
   * A sealed extract with what the viewer may see of a record in which they have a right.
   * @throws POLICY_FORBIDDEN for anybody else, and in a register that is not public
   */
  issueOwnExtract: IssueDocument;
  /**
   * @throws POLICY_FORBIDDEN unless one is ready, and the rule file gives it to the viewer or they may see everything
   */
  issueCertificate: IssueDocument;
  /**
   * The record's version, and the viewer's key that may get a credential of it: one that may get its certificate, or else
   * its extract. @throws POLICY_FORBIDDEN, also for a record that is not in force
   */
  checkOwnCredential(
    register: string,
    number: string,
    viewer: Viewer,
  ): Promise<{ version: number; party: RegisterParty }>;
  /**
   * Registers the credential that `buildCredential` writes from what that certificate or extract would show.
   * @throws as `checkOwnCredential`; CONFLICT_EXISTS if the record has changed
   */
  issueOwnCredential(
    request: Pick<RecordState, "register" | "number" | "version"> & { readonly party: RegisterParty },
    buildCredential: (record: RegisterRecord) => Promise<string>,
  ): Promise<{ readonly credential: string; readonly leafHash: Uint8Array }>;
}

export function createOwnRecordService(
  context: RegisterContext,
  notary: IssueExtractOptions["notary"],
): OwnRecordService {
  async function readVisibleRecord(register: string, number: string, viewer: Viewer) {
    const view = createRegisterView(context, register, viewer);
    const record = await view.requireVisibleRecord(number);
    return { view, record };
  }

  /** What the viewer's own extract shows. */
  async function describeOwnRecord(register: string, number: string, viewer: Viewer): Promise<RegisterRecord> {
    const { view, record } = await readVisibleRecord(register, number, viewer);
    if (!isPublicRegister(view.rules))
      throw new AttestryError("POLICY_FORBIDDEN", "This register is not public. Ask its agency for an extract.");
    await checkNotWithdrawn(context, record, false);
    const description = isRecordParty(viewer, [record]) ? await view.showRecord(record) : undefined;
    // The extract's proof contains every step, so the viewer must be allowed to see them all.
    if (description !== undefined && grantsWholeRecord((await view.visibilityOf(record)).grants))
      return withOwnNames(context, viewer, record, description);
    const waiting = await context.reader.listWaiting(register, [number]);
    if (waiting.some(({ step }) => partiesIn(step.change).some((party) => viewer.parties.includes(party))))
      throw new AttestryError(
        "POLICY_FORBIDDEN",
        `The application that names you in ${number} is not registered yet. Ask for the extract again once it is.`,
      );
    throw noRightError(number);
  }

  async function describeForWallet(register: string, number: string, party: RegisterParty) {
    await context.checkKeyMayAct(party);
    const viewer = await withRemovals(context, register, { roles: [], parties: [party] });
    const { view, record } = await readVisibleRecord(register, number, viewer);
    await checkNotWithdrawn(context, record, false);
    const certifications = await findCertifications(context, record);
    const rule = certifications.find((certification) => certification.recipients.includes(party))?.rule;
    const description = await (rule
      ? describeCertified(context, record, rule)
      : describeOwnRecord(register, number, viewer));
    checkInForce(view.rules, description);
    return description;
  }

  return {
    async listOwnRecords(register, viewer) {
      const view = createRegisterView(context, register, viewer);
      // Saying that the index is still being built would reveal to anybody with a key that a hidden register is large.
      const seesAll = seesAllRecords(view.rules, viewer);
      if (!seesAll && viewer.parties.length > 0) await context.searchIndex.catchUpFully();
      const { records, isComplete } = await findRecordsOfParties(context, register, viewer.parties);
      const summarize = async (record: RecordState, index: number) => {
        const summary = await view.showSearchSummary(record);
        const about = summary && index < maxNamedRecords ? await readCertifiedNames(context, record, viewer) : [];
        return summary && about.length > 0 ? { ...summary, about } : summary;
      };
      const summaries = await Promise.all(
        records.map((record, index) => summarize(record, index).catch(skipMismatch(undefined))),
      );
      return {
        records: summaries.filter((summary) => summary !== undefined),
        ...(seesAll && !isComplete && { incomplete: true as const }),
      };
    },

    async issueOwnExtract(register, number, options, viewer) {
      const { view } = await readVisibleRecord(register, number, viewer);
      const describeRecord = (): Promise<RegisterRecord> => describeOwnRecord(register, number, viewer);
      const { pdf } = await issueExtract(context, register, number, { ...options, notary, describeRecord });
      return view.showOwnDocument(pdf);
    },

    async checkOwnCredential(register, number, viewer) {
      const { record } = await readVisibleRecord(register, number, viewer);
      const certificateRecipients = (await findCertifications(context, record)).flatMap(({ recipients }) => recipients);
      const isParty = (party: RegisterParty): boolean => isRecordParty({ parties: [party] }, [record]);
      const party =
        viewer.parties.find((candidate) => certificateRecipients.includes(candidate)) ?? viewer.parties.find(isParty);
      if (party === undefined) throw noRightError(number);
      return { version: (await describeForWallet(register, number, party)).version, party };
    },

    async issueOwnCredential({ register, number, version, party }, buildCredential) {
      const description = await describeForWallet(register, number, party);
      const credential = await buildCredential(description);
      return context.transact(async (writeLock) => {
        const storedRecord = await writeLock.reader.readRecord(register, number);
        if (storedRecord?.version !== version || description.version !== version)
          throw new AttestryError("CONFLICT_EXISTS", `${number} has changed.`);
        await checkUnexpired(writeLock, storedRecord);
        await checkCurrentOnLedger(writeLock, storedRecord);
        return { credential, leafHash: (await registerCredential(writeLock, storedRecord, credential)).leafHash };
      });
    },

    async issueCertificate(register, number, { kind, ...options }, viewer) {
      const { view, record } = await readVisibleRecord(register, number, viewer);
      const { rules } = view;
      if (kind === undefined ? Object.keys(rules.certificates).length === 0 : !(kind in rules.certificates))
        throw new AttestryError("POLICY_FORBIDDEN", describeMissingCertificate(rules, kind));
      const readyCertifications = (await findCertifications(context, record)).filter(
        (certification) => (kind ?? certification.kind) === certification.kind,
      );
      const issue = (certification: Certification) => issueCertificate(context, certification, { ...options, notary });
      // The public's grants are fewer on a confidential record.
      const { publicGrants } = await readVisibility(context, viewer, record);
      const isPublic = isDeepStrictEqual(publicGrants, rules.visibility.public);
      const ownCertification = readyCertifications.find(
        ({ rule, recipients }) =>
          (rule.for === "anybody" && isPublic) || viewer.parties.some((party) => recipients.includes(party)),
      );
      if (ownCertification !== undefined) await checkNotWithdrawn(context, record, viewer.roles.length > 0);
      if (ownCertification !== undefined) return view.showOwnDocument(await issue(ownCertification));
      const readsValues = viewer.roles.length > 0 || isGranted(viewerGrantsOf(rules, viewer), "field");
      const [certification] = readyCertifications;
      if (certification !== undefined && readsValues) return view.readWholeRecords(() => issue(certification));
      throw notReadyError(rules, number, kind);
    },
  };
}

/** Each costs a reading of the record's steps. A person has few records, and a bank knows its own by number. */
const maxNamedRecords = 20;

/** The headline of a certificate that the viewer can get now, which may be more than the record's page shows them. */
async function readCertifiedNames(context: ReadContext, record: RecordState, { parties }: Viewer): Promise<string[]> {
  const certification = (await findCertifications(context, record)).find(({ recipients }) =>
    parties.some((party) => recipients.includes(party)),
  );
  if (certification === undefined) return [];
  const { kind, rule } = certification;
  const { certificates } = await context.profiles.readParsed(record.register);
  const fields = (new Map(Object.entries(certificates)).get(kind)?.headline ?? []).filter((field) =>
    rule.fields.includes(field),
  );
  const certified = await describeCertified(context, record, { fields, parties: [] });
  if (legalForceOf(context.ruleBook.current(record.register).rules, certified.state) !== "full") return [];
  return certified.fields.flatMap(({ value }) => value ?? []);
}

function notReadyError({ certificates }: Rules, number: string, kind: string | undefined): AttestryError {
  const [step] = Object.entries(certificates).flatMap(([certificateKind, { steps }]) =>
    (kind ?? certificateKind) === certificateKind ? steps : [],
  );
  const hint =
    step === undefined ? "Ask the agency." : `Apply for the change "${step}", and wait for the agency's approval.`;
  return new AttestryError("POLICY_FORBIDDEN", `No certificate of ${number} is ready for you. ${hint}`);
}

function noRightError(number: string): AttestryError {
  return new AttestryError("POLICY_FORBIDDEN", `Your key has no right in ${number}. Ask the agency for an extract.`);
}

/** Adds the viewer's own name, which an extract needs even if the rule file shows parties no names. */
async function withOwnNames(
  context: ReadContext,
  { parties }: Viewer,
  record: RecordState,
  description: RegisterRecord,
): Promise<RegisterRecord> {
  const secrets = await context.loadSecrets();
  const digests = record.fields.flatMap(({ name, digest }) => (parties.map(nameFieldOf).includes(name) ? digest : []));
  const openings = await secrets.decryptAll(digests, undefined, [record]);
  // A step can claim the hash of any value as the applicant's own name, so a value counts only if it was stored for
  // that very field.
  const fields = record.fields.filter(({ name, digest }) => openings(digest)?.field === name);
  const { nameOf } = (await decryptNames(secrets, [{ ...record, fields }]))({ ...record, fields });
  const addName = <T extends { readonly party?: RegisterParty | undefined; readonly name?: string | undefined }>(
    item: T,
  ): T => {
    const name = item.name ?? (parties.includes(item.party ?? "") ? nameOf(item.party) : undefined);
    return name === undefined ? item : { ...item, name };
  };
  return { ...description, holders: description.holders.map(addName), entries: description.entries.map(addName) };
}
