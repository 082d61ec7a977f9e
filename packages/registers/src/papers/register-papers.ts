/** The registers as the owner of their papers in the vault. */

import { AttestryError, isAttestryError } from "@attestry/core";
import type { ErasureAnswer } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { isPublicRegister } from "@attestry/core/register";
import { labelOf, type Principal, withRegisterRoles } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { isObjectId } from "@attestry/vault/internal/objects";
import type {
  Paper,
  PaperAccess,
  PaperClaim,
  PaperOwner,
  RecordName,
  Requester,
} from "@attestry/vault/internal/papers";
import type { Vault } from "@attestry/vault/internal/vault";
import type { Viewer } from "../model/viewer.ts";
import { accountViewerFor, type KeyProof } from "../records/audience/viewer.ts";
import { viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import { grantsAllValues } from "../records/audience/visibility.ts";
import { isDamaged } from "../records/erase-values.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { listValidClaims, mayReadPaper } from "./paper-access.ts";
import { isClosedPaper, mayStayDisclosed } from "./paper-disclosure.ts";
import { listAlarmSubjects, listPaperSubjects } from "./record-papers.ts";

export interface PaperErasure {
  /** The stored file's id, the SHA-256 of the file as it was handed in, or `all`. */
  readonly paper: string;
  readonly order: string;
  readonly reason: string;
}

export interface RegisterPapers extends PaperOwner {
  /** Safe to repeat. @throws NOT_FOUND unless the record has that paper; POLICY_FORBIDDEN, POLICY_RETAINED */
  erase(record: RecordName, erasure: PaperErasure, principal: Principal): Promise<ErasureAnswer>;
}

export interface RegisterPaperDeps {
  readonly vault: Pick<Vault, "papers" | "readObject" | "erasePaper" | "checkPaperErasable" | "readCustodyEvents">;
  readonly actions: Pick<AccessControl["actions"], "record">;
  identifyViewer(register: string, proof: KeyProof, account: Viewer): Promise<Viewer>;
}

const createUpgradeError = () =>
  new AttestryError("POLICY_RETAINED", "This document is kept until the upgrade has found its record.");

const accountIn = (register: string, principal: Principal): Viewer =>
  accountViewerFor(withRegisterRoles(principal, register));

export function createRegisterPapers(
  context: ReadContext,
  { vault, actions, identifyViewer }: RegisterPaperDeps,
): RegisterPapers {
  const { ruleBook } = context;
  const rulesOf = (register: string) => ruleBook.current(register).rules;

  const viewerIn = (register: string, requester: Requester): Promise<Viewer> =>
    identifyViewer(register, requester, accountIn(register, requester));

  /** Whether that holds in the registers of these records. Without a record, in all that may have stored the paper. */
  function holdsInRegisters(
    paper: Paper,
    records: readonly RecordName[],
    holds: (register: string) => boolean,
  ): boolean {
    const registers =
      records.length > 0
        ? records.map(({ register }) => register)
        : ruleBook.registers.filter(
            (register) => paper.kind === "document" || context.kindOf(register).fileType === "scan",
          );
    return registers.length > 0 && registers.every(holds);
  }

  async function mayRead(paper: Paper, claims: readonly PaperClaim[], requester: Requester): Promise<boolean> {
    const readsValues = (register: string): boolean =>
      grantsAllValues(viewerGrantsOf(rulesOf(register), accountIn(register, requester)));
    // A counter's staff see a scan before it is recorded. A document without a record may be a sealed one.
    if (claims.length === 0) return paper.kind === "scan" && holdsInRegisters(paper, claims, readsValues);
    for (const claim of claims)
      if (!(await mayReadPaper(context, paper, claim, await viewerIn(claim.register, requester)))) return false;
    return true;
  }

  async function listRecords(paper: Paper): Promise<RecordName[]> {
    const claims = await listValidClaims(context, paper);
    return [...new Map(claims.map(({ register, number }) => [`${register} ${number}`, { register, number }])).values()];
  }

  const createErasureLogger =
    ({ id }: Paper, records: readonly RecordName[], principal: Principal) =>
    async () => {
      for (const { register, number } of records)
        await actions.record(principal, "paper-erased", { register, record: number, object: id });
    };

  async function authorizeErasure(paper: Paper, principal: Principal): Promise<() => Promise<void>> {
    const records = await listRecords(paper);
    if (records.length === 0 && paper.awaitsUpgrade) throw createUpgradeError();
    if (holdsInRegisters(paper, records, (register) => accountIn(register, principal).roles.includes("officers")))
      return createErasureLogger(paper, records, principal);
    const message =
      records.length === 1
        ? `This document belongs to a register's record. Erase it there: attestry register erase REGISTER NUMBER --paper ${paper.id}`
        : "This document belongs to several records of a register, or to none. A custodian who is also its registrar can erase it.";
    throw new AttestryError("POLICY_FORBIDDEN", message);
  }

  async function decideAccess(paper: Paper, requester: Requester): Promise<PaperAccess> {
    const claims = await listValidClaims(context, paper);
    if (await mayRead(paper, claims, requester)) return "read";
    const isStaff = (register: string): boolean => accountIn(register, requester).roles.length > 0;
    return holdsInRegisters(paper, claims, isStaff) ? "keep" : "none";
  }

  async function listNamedFiles(record: RecordName, name: PaperErasure["paper"], alarmSubjects: readonly string[]) {
    if (isObjectId(name)) return vault.readObject(name).then((file) => [file], fallbackIf(hasCode("NOT_FOUND"), []));
    const subjects = await listPaperSubjects(context, vault, record, name === "all" ? undefined : name);
    for (const subject of alarmSubjects) subjects.add(subject);
    return (await Array.fromAsync(subjects, (subject) => vault.papers.listOriginals(subject))).flat();
  }

  /** The refusal names the file, so that staff can end what keeps it. Only they learn the hold or the case. */
  async function checkErasable(paper: Paper, principal: Principal): Promise<void> {
    try {
      await vault.checkPaperErasable(paper.id);
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "POLICY_RETAINED") throw error;
      const isHidden = (await decideAccess(paper, principal)) === "none";
      const cause = isHidden ? "A custodian who is also a registrar can see why, and end that." : error.message;
      const message = `Nothing was erased: the stored file ${paper.id} is kept. ${cause}`;
      throw new AttestryError("POLICY_RETAINED", message, { data: isHidden ? {} : error.data });
    }
  }

  async function listErasable({ register, number }: RecordName, name: string, principal: Principal): Promise<Paper[]> {
    const papers: Paper[] = [];
    const alarmSubjects = name === "all" ? await listAlarmSubjects(context, vault, { register, number }) : [];
    for (const file of await listNamedFiles({ register, number }, name, alarmSubjects)) {
      const paper = await vault.papers.read(file);
      if (paper === undefined) continue;
      const records = await listRecords(paper);
      if (records.length === 0 && paper.awaitsUpgrade) throw createUpgradeError();
      const isOnlyInAlarm = records.length === 0 && alarmSubjects.includes(paper.subject);
      if (!isOnlyInAlarm && !records.some((record) => record.register === register && record.number === number))
        continue;
      if (records.length > 1) {
        const message = `Nothing was erased: another record has the same document. To erase it for all, a custodian who is also a registrar runs: attestry vault erase ${paper.id}`;
        throw new AttestryError("POLICY_FORBIDDEN", message);
      }
      await checkErasable(paper, principal);
      papers.push(paper);
    }
    if (papers.length > 0) return papers;
    // The custodian may lack the right to read records, so neither error tells which of the two is unknown.
    if (!isPublicRegister(rulesOf(register)) && isDamaged(context, register))
      throw new AttestryError("UNAVAILABLE_MISMATCH");
    throw new AttestryError("NOT_FOUND", `The register has no record ${number}, or that record has no such document.`);
  }

  return {
    listRecords,
    authorizeErasure,
    decideAccess,
    isClosed: (paper) => isClosedPaper(context, paper),
    mayStayDisclosed: (paper, decision) => mayStayDisclosed(context, paper, decision),
    async erase(record, { paper: name, order, reason }, principal) {
      const papers = await listErasable(record, name, principal);
      const actor = { who: labelOf(principal), purpose: reason };
      let entryIndex = 0;
      for (const paper of papers) {
        await vault.erasePaper(paper.id, order, actor, createErasureLogger(paper, [record], principal));
        for (const event of await vault.readCustodyEvents(paper.id))
          entryIndex = Math.max(entryIndex, event.entryIndex);
      }
      return { erased: new Set(papers.map(({ subject }) => subject)).size, entryIndex };
    },
  };
}
