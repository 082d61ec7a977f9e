/** The registers' papers in the vault. The vault notes whose each is, and leaves every decision to that owner. */

import { AttestryError } from "@attestry/core";
import type { Permission } from "@attestry/notary/internal/access";
import type { CaseMembers } from "../case-members.ts";
import type { ObjectFacts } from "../catalogue/catalogue.ts";
import { predatesOwners } from "../state/custody-facts.ts";
import type { ObjectReader } from "../state/object-reader.ts";
import { isStated, ownersNotedFact } from "../state/owner-facts.ts";
import type { VaultOptions } from "../vault-options.ts";
import { logClaims, type ObjectClaim, readClaims } from "./paper-claims.ts";
import { readPaperKind } from "./paper-kind.ts";
import { findCopiedPaper, listBySubject } from "./paper-original.ts";
import type { Paper, PaperClaim, PaperOwner, Requester } from "./paper-owner.ts";

/** A claim on the paper with that subject, or with that id. */
export type NewClaim = PaperClaim & { readonly paper: { readonly subject: string } | { readonly id: string } };

export interface VaultPapers {
  /** Until it is set, as when the registers cannot be opened, nobody gets a paper. */
  setOwner(owner: PaperOwner): void;
  /** @throws UNAVAILABLE_STORAGE if none is set */
  requireOwner(): PaperOwner;
  isPaper(file: Pick<ObjectFacts, "subject" | "entryIndex">): Promise<boolean>;
  /** Undefined for an exhibit. */
  read(object: ObjectFacts): Promise<Paper | undefined>;
  /**
   * The paper with that subject, and never an exhibit with the same bytes. One that is not erased comes first.
   * @param readStepIndex gives the entry at which a record took the paper. What was stored again later is left out.
   */
  find(subject: string, readStepIndex?: () => Promise<number>): Promise<ObjectFacts | undefined>;
  /** Oldest first. There are several if a paper was stored again after its erasure. */
  listOriginals(subject: string): Promise<ObjectFacts[]>;
  /** What erasing the paper has yet to take: its redacted copies, their proofs, and last the paper itself. */
  listUnerased(paper: ObjectFacts): Promise<ObjectFacts[]>;
  /** Safe to repeat. A claim on a subject that has no paper is skipped. */
  claim(claims: readonly NewClaim[]): Promise<void>;
  /**
   * False if the object is a paper, and its owner keeps the requester from using that permission on it.
   * @param isKeeping the request shows nothing of the content or name, though its permission could
   */
  allows(requester: Requester, permission: Permission, object: ObjectFacts, isKeeping?: boolean): Promise<boolean>;
}

/** These show nothing of a file's content or name. */
const keepingPermissions: readonly Permission[] = ["custody:read", "object:hold", "object:erase"];
const claimBatchSize = 200;

export function createVaultPapers(
  reader: ObjectReader,
  issuer: VaultOptions["issuer"],
  caseMembers: CaseMembers,
): VaultPapers {
  let owner: PaperOwner | undefined;
  const { notaryState } = issuer;
  const isPaper: VaultPapers["isPaper"] = async (file) =>
    ((await readPaperKind(notaryState, file)) ?? (await findCopiedPaper(reader, notaryState, file))) !== undefined;

  async function listUnerased(paper: ObjectFacts): Promise<ObjectFacts[]> {
    const files: ObjectFacts[] = [];
    for (const id of await caseMembers.list(paper.id)) {
      const copy = await reader.readObject(id);
      for (const namesake of copy === undefined ? [] : await listBySubject(reader, copy.subject))
        if (await isPaper(namesake)) files.push(...(await listUnerased(namesake)));
    }
    for (const proof of await listBySubject(reader, `${paper.subject}.proof`))
      if (await isPaper(proof)) files.push(proof);
    return [...files, paper].filter(({ state }) => state === "whole");
  }

  async function listOriginals(subject: string): Promise<ObjectFacts[]> {
    const originals: ObjectFacts[] = [];
    for (const file of await listBySubject(reader, subject))
      if ((await readPaperKind(notaryState, file)) !== undefined) originals.push(file);
    return originals;
  }

  /** The first one has the claims of all. */
  async function readFirstOriginal(subject: string) {
    const [first] = await listOriginals(subject);
    return first && reader.readObject(first.id);
  }

  async function read(object: ObjectFacts): Promise<Paper | undefined> {
    const { id } = object;
    const original = (await findCopiedPaper(reader, notaryState, object)) ?? object;
    const { id: originalId, subject } = original;
    const kind = await readPaperKind(notaryState, original);
    if (kind === undefined) return undefined;
    const first = await readFirstOriginal(subject);
    if (first === undefined) throw reader.reportMismatch(id);
    const awaitsUpgrade = (await predatesOwners(notaryState, first)) && !(await isStated(notaryState, ownersNotedFact));
    return { id, originalId, subject, kind, awaitsUpgrade, claims: await readClaims(notaryState, first) };
  }

  return {
    isPaper,
    read,
    listOriginals,
    listUnerased,
    setOwner(newOwner) {
      owner = newOwner;
    },
    requireOwner() {
      if (owner !== undefined) return owner;
      throw new AttestryError(
        "UNAVAILABLE_STORAGE",
        "This file belongs to a register, and the registers are not open.",
      );
    },
    async find(subject, readStepIndex) {
      const originals = await listOriginals(subject);
      const taken = originals.slice(0, 1);
      // A scan that was stored again without a noted owner belongs to its record even without a later step.
      for (const later of originals.slice(1))
        if (!readStepIndex || later.storedIndex < (await readStepIndex()) || (await predatesOwners(notaryState, later)))
          taken.push(later);
      return taken.find(({ state }) => state === "whole") ?? taken.at(-1);
    },
    async claim(newClaims) {
      for (let start = 0; start < newClaims.length; start += claimBatchSize) {
        const claims: ObjectClaim[] = [];
        for (const { paper, ...claim } of newClaims.slice(start, start + claimBatchSize)) {
          const subject = "id" in paper ? (await reader.readObject(paper.id))?.subject : paper.subject;
          const object = subject === undefined ? undefined : await readFirstOriginal(subject);
          if (object !== undefined) claims.push({ object, claim });
        }
        await logClaims(issuer, claims);
      }
    },
    async allows(requester, permission, object, isKeeping = false) {
      const paper = await read(object);
      if (paper === undefined) return true;
      const access = await owner?.decideAccess(paper, requester);
      return access === "read" || (access === "keep" && (isKeeping || keepingPermissions.includes(permission)));
    },
  };
}
