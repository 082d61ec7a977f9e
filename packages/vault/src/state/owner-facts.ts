/** The facts of the map that say whose a stored file is (docs/format/vault.md, "Owners"). No row can change them. */
import { randomBytes } from "node:crypto";
import { AttestryError, closedVaultSubject } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { type NotaryState, nextFactVersion } from "@attestry/notary/internal/map";
import { caseEventKind } from "./custody-facts.ts";

/** A fact without a value. It needs no secret, since objects' ids cannot be guessed. */
const flagOf = (name: string): StatedFact =>
  nextFactVersion(new Uint8Array(), { name, version: 0 }, new Uint8Array(32));

export const partFactOf = (sidecarId: string, recordingId: string): StatedFact =>
  flagOf(`vault part ${sidecarId} ${recordingId}`);

/** The file was a part of a recording, until the upgrade made it an exhibit of its own. */
export const separatedFactOf = (id: string): StatedFact => flagOf(`vault separated ${id}`);

/** The record's paper was erased before the upgrade, and not by an expungement. */
export const lostPaperFactOf = (paperId: string): StatedFact => flagOf(`vault lost paper ${paperId}`);

/** The upgrade found no record of the paper. */
export const ownerlessFactOf = (paperId: string): StatedFact => flagOf(`vault ownerless paper ${paperId}`);

/** The upgrade has reached every file of the versions that noted no owners. */
export const ownersNotedFact: StatedFact = flagOf("vault owners noted");

/** The upgrade has reached every file of the versions that joined files by their names. */
export const sidecarsCheckedFact: StatedFact = flagOf("vault sidecars checked");

export async function isStated(notaryState: NotaryState, fact: StatedFact): Promise<boolean> {
  return (await notaryState.compareFacts([fact])) === "all";
}

/** States the facts in an entry of their own. If another notary has stated one of them first, none of them counts. */
export async function stateFacts(issuer: NotaryIssuer, facts: StatedFact[]): Promise<void> {
  await issuer.register(randomBytes(32), {
    contentType: caseEventKind.contentType,
    subject: closedVaultSubject,
    facts,
  });
  await issuer.notaryState.log.refresh();
  if ((await issuer.notaryState.compareFacts(facts)) === "none") throw new AttestryError("UNAVAILABLE_LOG");
}

export async function stateOnce(issuer: NotaryIssuer, fact: StatedFact): Promise<void> {
  if (!(await isStated(issuer.notaryState, fact))) await stateFacts(issuer, [fact]);
}
