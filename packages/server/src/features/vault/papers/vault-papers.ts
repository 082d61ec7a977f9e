/** The registers' papers in the vault. The vault notes whose each is, and leaves every decision to that owner. */
import { AttestryError } from "@attestry/core";
import type { Permission } from "../../../access/roles.ts";
import type { ObjectFacts } from "../catalogue/catalogue.ts";
import { predatesOwners } from "../state/custody-facts.ts";
import type { ObjectReader } from "../state/object-reader.ts";
import { isStated, ownersNotedFact } from "../state/owner-facts.ts";
import type { VaultOptions } from "../vault-options.ts";
import { logClaims, type ObjectClaim, readClaims } from "./paper-claims.ts";
import { readPaperKind } from "./paper-kind.ts";
import type { Paper, PaperClaim, PaperOwner, Requester } from "./paper-owner.ts";

/** A claim on the paper with that subject, or with that id. */
export type NewClaim = PaperClaim & { readonly paper: { readonly subject: string } | { readonly id: string } };

export interface VaultPapers {
  /** Until it is set, as when the registers cannot be opened, nobody gets a paper. */
  setOwner(owner: PaperOwner): void;
  /** @throws UNAVAILABLE_STORAGE if none is set */
  requireOwner(): PaperOwner;
  isPaper(object: ObjectFacts): Promise<boolean>;
  /** Undefined for an exhibit. */
  read(object: ObjectFacts): Promise<Paper | undefined>;
  /** The paper with that subject, and never an exhibit with the same bytes. One that is not erased comes first. */
  find(subject: string): Promise<ObjectFacts | undefined>;
  /** Safe to repeat. A claim on a subject that has no paper is skipped. */
  claim(claims: readonly NewClaim[]): Promise<void>;
  /** False if the object is a paper, and its owner keeps the requester from using that permission on it. */
  allows(requester: Requester, permission: Permission, object: ObjectFacts): Promise<boolean>;
}

/** These show nothing of a file's content or name. */
const keepingPermissions: readonly Permission[] = ["custody:read", "object:hold", "object:erase"];
const claimBatchSize = 200;

export function createVaultPapers(reader: ObjectReader, issuer: VaultOptions["issuer"]): VaultPapers {
  let owner: PaperOwner | undefined;
  const isPaper: VaultPapers["isPaper"] = async (object) =>
    (await readPaperKind(issuer.notaryState, object)) !== undefined;

  /** Oldest first. There are several if a paper was stored again after its erasure. */
  async function listCopies(subject: string): Promise<ObjectFacts[]> {
    const copies: ObjectFacts[] = [];
    for (const { facts } of (await reader.histories.readComplete(subject)).values())
      if (await isPaper(facts)) copies.push(facts);
    return copies;
  }

  /** The first copy has the claims of all. */
  async function readFirstCopy(subject: string) {
    const [first] = await listCopies(subject);
    return first && reader.readObject(first.id);
  }

  async function read(object: ObjectFacts): Promise<Paper | undefined> {
    const { notaryState } = issuer;
    const { id, subject } = object;
    const kind = await readPaperKind(notaryState, object);
    if (kind === undefined) return undefined;
    const first = await readFirstCopy(subject);
    if (first === undefined) throw reader.reportMismatch(id);
    const awaitsUpgrade = (await predatesOwners(notaryState, first)) && !(await isStated(notaryState, ownersNotedFact));
    return { id, subject, kind, awaitsUpgrade, claims: await readClaims(notaryState, first) };
  }

  return {
    isPaper,
    read,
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
    async find(subject) {
      const copies = await listCopies(subject);
      return copies.find(({ state }) => state === "whole") ?? copies.at(-1);
    },
    async claim(newClaims) {
      for (let start = 0; start < newClaims.length; start += claimBatchSize) {
        const claims: ObjectClaim[] = [];
        for (const { paper, ...claim } of newClaims.slice(start, start + claimBatchSize)) {
          const subject = "id" in paper ? (await reader.readObject(paper.id))?.subject : paper.subject;
          const object = subject === undefined ? undefined : await readFirstCopy(subject);
          if (object !== undefined) claims.push({ object, claim });
        }
        await logClaims(issuer, claims);
      }
    },
    async allows(requester, permission, object) {
      const paper = await read(object);
      if (paper === undefined) return true;
      const access = await owner?.decideAccess(paper, requester);
      return access === "read" || (access === "keep" && keepingPermissions.includes(permission));
    },
  };
}
