/** Names the files that had the wrong owner, as the upgrade has noted them in the log. */
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { StoredObject } from "../catalogue/catalogue.ts";
import { readClaims } from "../papers/paper-claims.ts";
import { isPhoto } from "../sidecar-rules.ts";
import { isStated, lostPaperFactOf, ownerlessFactOf, separatedFactOf } from "../state/owner-facts.ts";

export async function describeEarlierOwner(notaryState: NotaryState, object: StoredObject): Promise<AuditLimit[]> {
  const { id, subject, state } = object;
  if (isPhoto(object) && (await isStated(notaryState, separatedFactOf(id))))
    return [
      createAuditLimit(state === "erased" ? "joined-photo-erased" : "joined-photo", { name: `${id} (${subject})` }),
    ];
  if (state === "whole" && (await isStated(notaryState, ownerlessFactOf(id))))
    return (await readClaims(notaryState, object)).length > 0
      ? []
      : [createAuditLimit("ownerless-paper", { name: id })];
  if (state !== "erased" || !(await isStated(notaryState, lostPaperFactOf(id)))) return [];
  return (await readClaims(notaryState, object)).map(({ register, number }) =>
    createAuditLimit("lost-paper", { name: id, register, record: number }),
  );
}
