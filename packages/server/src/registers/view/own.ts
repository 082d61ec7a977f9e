/** The services for a person without an account: the list of their own records, an extract, a birth certificate. */
import { AttestryError } from "@attestry/core";
import type { FoundRecord, RegisterRecord } from "@attestry/core/client";
import { isPublicRegister, nameFieldOf, type Party, type RecordState } from "@attestry/core/register";
import { isRecordParty, ownGrants, seesAllRecords } from "../audience/grants.ts";
import type { Viewer } from "../audience/viewer.ts";
import { findCertification, issueCertificate } from "../extracts/certificates.ts";
import { type IssueExtractOptions, issueExtract } from "../extracts/extracts.ts";
import { openNames } from "../records/describe.ts";
import { findOwnRecords } from "../records/own.ts";
import { noRecord, type ReadContext, type RegisterContext } from "../state/context.ts";
import { skipMismatch } from "../state/mismatch.ts";
import { coversRecord, type Shown, viewFor } from "./view.ts";

type DocumentOptions = Pick<IssueExtractOptions, "language" | "base">;
type Issue = (register: string, number: string, options: DocumentOptions, viewer: Viewer) => Promise<Shown<Uint8Array>>;

export interface OwnRecords {
  /** The records in which the viewer's keys have a share or an entry, by number. Closed titles are left out. */
  ownRecords(
    register: string,
    viewer: Viewer,
  ): Promise<{ readonly records: Shown<FoundRecord>[]; readonly incomplete?: true }>;
  /**
   * A sealed extract with what the viewer may see of a record in which they have a right.
   * @throws POLICY_FORBIDDEN for anybody else, and in a register that is not public
   */
  ownExtract: Issue;
  /**
   * @throws POLICY_FORBIDDEN unless the record's last step is `certify`, and the viewer signed it or may see everything
   */
  certificate: Issue;
}

export function createOwnRecords(context: RegisterContext, notary: IssueExtractOptions["notary"]): OwnRecords {
  async function open(register: string, number: string, viewer: Viewer) {
    const view = viewFor(context, register, viewer);
    const record = await view.readRecord(number);
    if (record === undefined || (await view.found(record)) === undefined) throw noRecord(register, number);
    return { view, record };
  }

  return {
    async ownRecords(register, viewer) {
      const view = viewFor(context, register, viewer);
      // Saying that the index is still being built would reveal to anybody with a key that a hidden register is large.
      const seesAll = seesAllRecords(view.rules, viewer);
      if (!seesAll && viewer.parties.length > 0) await context.words.complete(register);
      const { records, isComplete } = await findOwnRecords(context, register, viewer.parties);
      const found = await Promise.all(records.map((record) => view.found(record).catch(skipMismatch(undefined))));
      return {
        records: found.filter((one) => one !== undefined),
        ...(seesAll && !isComplete && { incomplete: true as const }),
      };
    },

    async ownExtract(register, number, options, viewer) {
      const { view } = await open(register, number, viewer);
      if (!isPublicRegister(view.rules))
        throw new AttestryError("POLICY_FORBIDDEN", "This register is not public. Ask its office for an extract.");
      const describe = async (): Promise<RegisterRecord> => {
        const { record } = await open(register, number, viewer);
        const described = isRecordParty(viewer, [record]) ? await view.record(record) : undefined;
        // The extract's proof contains every step, so the viewer must be allowed to see them all.
        if (described !== undefined && coversRecord([...view.grants, ...ownGrants(view.rules, viewer, [record])]))
          return withOwnNames(context, viewer, record, described);
        throw new AttestryError(
          "POLICY_FORBIDDEN",
          `Your key has no right in ${number}. Ask the office for an extract.`,
        );
      };
      const issue = async (): Promise<Uint8Array> =>
        (await issueExtract(context, register, number, { ...options, notary, describe })).pdf;
      return view.ownDocument(issue);
    },

    async certificate(register, number, options, viewer) {
      const { view, record } = await open(register, number, viewer);
      const certification = await findCertification(context, record);
      if (certification !== undefined) {
        const issue = (): Promise<Uint8Array> => issueCertificate(context, certification, { ...options, notary });
        if (viewer.roles.length > 0) return view.everything(issue);
        if (viewer.parties.some((party) => certification.signers.includes(party))) return view.ownDocument(issue);
      }
      const message = `No certificate of ${number} is ready for you. Apply for the step "certify" of a birth, and wait for the office's approval.`;
      throw new AttestryError("POLICY_FORBIDDEN", message);
    },
  };
}

/** Adds the viewer's own name, which an extract needs even if the rule file shows parties no names. */
async function withOwnNames(
  context: ReadContext,
  { parties }: Viewer,
  record: RecordState,
  described: RegisterRecord,
): Promise<RegisterRecord> {
  const secrets = await context.secrets();
  const digests = record.fields.flatMap(({ name, digest }) => (parties.map(nameFieldOf).includes(name) ? digest : []));
  const opened = await secrets.open(digests, undefined, [record]);
  // A step can claim the hash of any value as the applicant's own name, so a value counts only if it was stored for
  // that very field.
  const fields = record.fields.filter(({ name, digest }) => opened(digest)?.field === name);
  const { nameOf } = (await openNames(secrets, [{ ...record, fields }]))({ ...record, fields });
  const named = <T extends { readonly party?: Party | undefined; readonly name?: string | undefined }>(one: T): T => {
    const name = one.name ?? (parties.includes(one.party ?? "") ? nameOf(one.party) : undefined);
    return name === undefined ? one : { ...one, name };
  };
  return { ...described, holders: described.holders.map(named), entries: described.entries.map(named) };
}
