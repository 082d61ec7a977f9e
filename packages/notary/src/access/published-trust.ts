/**
 * The agency's trust file as the notary publishes it now. A ledger knows only its first and its present signers, but old
 * proofs need those in between. So each announcement is logged with its ledgers, and the next file keeps them.
 */
import { AttestryError, encodeHex, encodeUtf8, isAttestryError, keyHistoryOf, sha256 } from "@attestry/core";
import type { TrustSources } from "@attestry/core/client";
import { anyObject, tryParseJson, v } from "@attestry/core/internal/schema";
import {
  draftTrustFile,
  formatTrustFile,
  isEntryOfSameLedger,
  withoutRepeats,
} from "@attestry/core/internal/trust-draft";
import { requireComplete } from "../log/map/incomplete.ts";
import type { Notary } from "../notary/notary.ts";
import { describeStatus } from "../notary/routes/status-routes.ts";
import type { AccessControl } from "./access-control.ts";
import type { RecordedAction } from "./action-event.ts";
import type { ActionLog } from "./action-log.ts";
import type { Principal } from "./roles.ts";

export interface TrustDraft {
  readonly text: string;
  /** SHA-256 of the text, in hexadecimal. */
  readonly fingerprint: string;
  readonly sources: TrustSources;
}

/** Where every notary serves its trust file. */
export const trustFilePath = "/trust.json";

type TrustAccess = Pick<AccessControl, "actions" | "getOwnUrl">;

export async function readTrustDraft(notary: Notary, access: TrustAccess | undefined): Promise<TrustDraft> {
  const sources = await readSourcesWithAddress(notary, access);
  const status = { ...describeStatus(notary), earlierKeys: keyHistoryOf(notary.keyChanges)?.earlierKeys };
  const text = formatTrustFile(await draftTrustFile(status, sources));
  return { text, fingerprint: encodeHex(sha256(encodeUtf8(text))), sources };
}

export async function readSourcesWithAddress(notary: Notary, access: TrustAccess | undefined): Promise<TrustSources> {
  const address = access?.getOwnUrl();
  const sources = await addPredecessors(notary, await readSourcesWithHistory(notary, access?.actions));
  return { ...sources, ...(address !== undefined && { address }) };
}

async function addPredecessors(notary: Notary, sources: TrustSources): Promise<TrustSources> {
  try {
    const predecessors = await notary.readPredecessors();
    return predecessors.length === 0 ? sources : { ...sources, predecessors };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return markUnavailable(sources);
  }
}

function markUnavailable(sources: TrustSources): TrustSources {
  return {
    ...sources,
    omissions: withoutRepeats([...sources.omissions, { name: "trust.json", reason: "unavailable" }]),
  };
}

/** A ledger that is no longer configured is not kept, so that it can be distrusted. */
async function readSourcesWithHistory(notary: Notary, actions: ActionLog | undefined): Promise<TrustSources> {
  const sources = await notary.readTrustSources();
  if (actions === undefined || sources.ledgers.length === 0) return sources;
  try {
    const publishedText = String((await findLastPublication(actions))?.details["ledgers"] ?? "[]");
    const keptLedgers = (tryParseJson(publishedText, v.array(anyObject)) ?? []).filter((entry) =>
      sources.ledgers.some((ledger) => isEntryOfSameLedger(ledger, entry)),
    );
    return { ...sources, ledgers: withoutRepeats([...keptLedgers, ...sources.ledgers]) };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return markUnavailable(sources);
  }
}

/** @throws UNAVAILABLE_MISMATCH */
export async function findLastPublication(actions: ActionLog): Promise<RecordedAction | undefined> {
  const allActions = requireComplete(await actions.listAll(), () => new AttestryError("UNAVAILABLE_MISMATCH"));
  return allActions.findLast(({ action }) => action === "trust-published");
}

/** @throws UNAVAILABLE_LEDGER if the draft lacks something only for now */
export function checkDraftIsWhole({ sources }: TrustDraft): void {
  const missing = sources.omissions.find(({ reason }) => reason === "unavailable");
  if (missing !== undefined)
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      `The trust file would lack ${missing.name}, which cannot be read now.`,
    );
}

/** @throws as `checkDraftIsWhole` and `ActionLog.record` */
export function recordPublication(
  actions: ActionLog,
  principal: Principal,
  draft: TrustDraft,
  address: string,
): Promise<void> {
  checkDraftIsWhole(draft);
  const { fingerprint, sources } = draft;
  const details = sources.ledgers.length === 0 ? {} : { ledgers: JSON.stringify(sources.ledgers) };
  return actions.record(principal, "trust-published", { fingerprint, address }, details);
}
