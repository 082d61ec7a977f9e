/** The registers as the owner of their papers in the vault. */
import { AttestryError } from "@attestry/core";
import type { ErasureAnswer } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { hasCounterSteps, isExpunged } from "@attestry/core/internal/register";
import type { RegisterParty } from "@attestry/core/register";
import type { AccessControl } from "../../../access/access-control.ts";
import { labelOf, type Principal, withRegisterRoles } from "../../../access/roles.ts";
import type { Paper, PaperClaim, PaperOwner, RecordName, Requester } from "../../vault/papers/paper-owner.ts";
import type { Vault } from "../../vault/vault.ts";
import { confidentialityOf } from "../records/audience/confidential.ts";
import { accountViewerFor, registrarViewer, type Viewer, withParties } from "../records/audience/viewer.ts";
import { viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { grantsAllValues, isPublicPaper, listValidClaims, mayReadPaper } from "./paper-access.ts";

export interface PaperErasure {
  /** The stored file's id. */
  readonly paper: string;
  readonly order: string;
  readonly reason: string;
}

export interface RegisterPapers extends PaperOwner {
  /** Safe to repeat. @throws NOT_FOUND unless the record has that paper; POLICY_FORBIDDEN, POLICY_RETAINED */
  erase(record: RecordName, erasure: PaperErasure, principal: Principal): Promise<ErasureAnswer>;
}

export interface RegisterPaperDeps {
  readonly vault: Pick<Vault, "papers" | "readObject" | "erasePaper" | "readCustodyEvents">;
  readonly actions: Pick<AccessControl["actions"], "record">;
  checkPass(register: string, pass: string): Promise<readonly RegisterParty[]>;
}

const accountIn = (register: string, principal: Principal): Viewer =>
  accountViewerFor(withRegisterRoles(principal, register));

export function createRegisterPapers(
  context: ReadContext,
  { vault, actions, checkPass }: RegisterPaperDeps,
): RegisterPapers {
  const { reader, ruleBook } = context;
  const rulesOf = (register: string) => ruleBook.current(register).rules;

  async function viewerIn(register: string, requester: Requester): Promise<Viewer> {
    const parties = requester.pass === undefined ? [] : await checkPass(register, requester.pass);
    return withParties(accountIn(register, requester), parties);
  }

  /** Whether that holds in the registers of these records. Without a record, in all that may have stored the paper. */
  function holdsInRegisters(
    paper: Paper,
    records: readonly RecordName[],
    holds: (register: string) => boolean,
  ): boolean {
    const registers =
      records.length > 0
        ? records.map(({ register }) => register)
        : ruleBook.registers.filter((register) => paper.kind === "document" || hasCounterSteps(rulesOf(register)));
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
    if (records.length === 0 && paper.awaitsUpgrade)
      throw new AttestryError("POLICY_RETAINED", "This paper is kept until the upgrade has found its record.");
    if (holdsInRegisters(paper, records, (register) => accountIn(register, principal).roles.includes("officers")))
      return createErasureLogger(paper, records, principal);
    const message =
      records.length === 1
        ? `This paper belongs to a register's record. Erase it there: attestry register erase REGISTER NUMBER --paper ${paper.id}`
        : "This paper belongs to several records of a register, or to none. A custodian who is also its registrar can erase it.";
    throw new AttestryError("POLICY_FORBIDDEN", message);
  }

  return {
    listRecords,
    authorizeErasure,
    async decideAccess(paper, requester) {
      const claims = await listValidClaims(context, paper);
      if (await mayRead(paper, claims, requester)) return "read";
      const isStaff = (register: string): boolean => accountIn(register, requester).roles.length > 0;
      return holdsInRegisters(paper, claims, isStaff) ? "keep" : "none";
    },
    async mayStayDisclosed(paper, madeAt) {
      const claims = await listValidClaims(context, paper);
      for (const claim of claims) {
        const { register, number } = claim;
        const record = await reader.readRecord(register, number);
        if (record === undefined) continue;
        if (isExpunged(rulesOf(register), record) || !(await mayReadPaper(context, paper, claim, registrarViewer)))
          return false;
        // Staff may disclose a closed paper. But their decision does not cover a step that came after it.
        const isClosed =
          paper.kind === "scan"
            ? !(await isPublicPaper(context, paper, record))
            : (await confidentialityOf(context, record)) !== "no";
        const steps = isClosed ? await reader.readSteps(register, number) : [];
        if (steps.some(({ registeredStep }) => registeredStep.entered > madeAt)) return false;
      }
      return claims.length > 0 || !paper.awaitsUpgrade;
    },
    async erase({ register, number }, { paper: id, order, reason }, principal) {
      const object = await vault.readObject(id).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
      const paper = object && (await vault.papers.read(object));
      const records = paper === undefined ? [] : await listRecords(paper);
      // The custodian may lack the right to read records, so the error does not tell which of the two is unknown.
      if (paper === undefined || !records.some((record) => record.register === register && record.number === number))
        throw new AttestryError("NOT_FOUND", `The register has no record ${number}, or that has no such paper.`);
      if (records.length > 1) {
        const message = `Nothing was erased: another record has the same paper. To erase it for all, a custodian who is also a registrar runs: attestry vault erase ${id}`;
        throw new AttestryError("POLICY_FORBIDDEN", message);
      }
      const actor = { who: labelOf(principal), purpose: reason };
      await vault.erasePaper(id, order, actor, createErasureLogger(paper, records, principal));
      const erasure = (await vault.readCustodyEvents(id)).at(-1);
      if (erasure === undefined) throw new AttestryError("FATAL_INTERNAL");
      return { erased: 1, entryIndex: erasure.entryIndex };
    },
  };
}
