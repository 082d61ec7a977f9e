/**
 * Gives the papers of versions up to 0.5.0 their records, and separates the files that versions up to 0.7.0 wrongly joined
 * to a recording. It is safe to interrupt and to repeat. Until it has reached such a file, that file cannot be disposed of, and a paper counts as closed.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { disposalApprovalOf } from "@attestry/core/internal/orders";
import { isExpunged } from "@attestry/core/internal/register";
import type { Notices } from "@attestry/notary/internal/notices";
import { withTimeout, yieldToRequests } from "@attestry/platform/internal/system";
import type { ReadContext } from "@attestry/registers/internal/store";
import type { Paper } from "@attestry/vault/internal/papers";
import type { VaultComponents } from "@attestry/vault/internal/start";
import type { ObjectFacts } from "@attestry/vault/internal/tables";
import {
  createObjectListing,
  isStated,
  lostPaperFactOf,
  ownerlessFactOf,
  ownersNotedFact,
  predatesContentRule,
  predatesOwners,
  sidecarsCheckedFact,
  stateOnce,
} from "@attestry/vault/internal/vault";
import { claimPapers } from "./claim-papers.ts";
import { separateIfMisjoined } from "./separate-file.ts";

export interface OwnersUpgrade {
  /** Never rejects. A large office's upgrade goes on after this has resolved, and one that fails is tried again. */
  start(): Promise<void>;
  isFinished(): Promise<boolean>;
  close(): Promise<void>;
}

export interface OwnersUpgradeDeps {
  readonly vault: VaultComponents;
  /** Undefined if the registers could not be opened. */
  readonly registers: ReadContext | undefined;
  readonly notices: Pick<Notices, "send">;
  /** False while this notary must register nothing of its own. */
  mayWrite(): Promise<boolean>;
}

const maxStartDelayMs = 20_000;
/** Milliseconds. A full disk is soon mended. Damage is not, and each attempt goes through all files. */
const [shortWait, waitAfterDamage] = [5 * 60_000, 6 * 3_600_000];
const isDamage = hasCode("UNAVAILABLE_MISMATCH", "FATAL_CORRUPT");
const actor = { who: "notary (upgrade)", purpose: "a register's paper is kept as long as its record" };

/** Undefined if there is nothing to upgrade. */
export async function findOwnersUpgrade(deps: OwnersUpgradeDeps): Promise<OwnersUpgrade | undefined> {
  const { issuer, logger } = deps.vault;
  const isFinished = (): Promise<boolean> => isStated(issuer.notaryState, sidecarsCheckedFact);
  if ((await isFinished()) || !(await hasEarlierFiles(deps.vault, predatesContentRule))) return undefined;
  let isStarted = false;
  let waitMs = shortWait;
  async function run(signal: AbortSignal): Promise<void> {
    if (!isStarted || (await isFinished()) || !(await deps.mayWrite())) return;
    await upgradeAll(deps, signal).catch((error: unknown) => {
      waitMs = isDamage(error) ? waitAfterDamage : shortWait;
      throw error;
    });
  }
  const schedule = runEvery("finding the owners of stored files", () => waitMs, run, { logger });
  return {
    isFinished,
    start() {
      isStarted = true;
      return withTimeout(maxStartDelayMs, schedule.run());
    },
    close: schedule.stop,
  };
}

/** A row suggests the oldest file. An edited one can only delay the upgrade, which keeps files longer and closed. */
async function hasEarlierFiles({ reader, issuer }: VaultComponents, predates: typeof predatesOwners): Promise<boolean> {
  const isEarlier = async (): Promise<boolean> => {
    const oldest = await reader.suggestOldest();
    return oldest !== undefined && predates(issuer.notaryState, oldest);
  };
  // A damaged row must not stop the start. The upgrade then runs, and reports it.
  return isEarlier().catch(fallbackIf(isAttestryError, true));
}

async function upgradeAll(deps: OwnersUpgradeDeps, signal: AbortSignal): Promise<void> {
  const { vault, registers } = deps;
  const { listAll } = createObjectListing(vault);
  const lacksOwners =
    !(await isStated(vault.issuer.notaryState, ownersNotedFact)) && (await hasEarlierFiles(vault, predatesOwners));
  let skippedCount = registers === undefined || !lacksOwners ? 0 : await claimPapers(registers, vault.papers, signal);
  let beforeIndex: number | undefined = await vault.notary.state.read(() => vault.notary.state.coveredSize());
  while (beforeIndex !== undefined) {
    const { objects, unreadableCount, next } = await listAll(beforeIndex);
    skippedCount += unreadableCount;
    for (const object of objects) {
      signal.throwIfAborted();
      if (!(await upgradeFile(deps, object).catch(fallbackIf(isDamage, false)))) skippedCount++;
      await yieldToRequests();
    }
    beforeIndex = next;
  }
  if (skippedCount > 0)
    throw new AttestryError(
      "UNAVAILABLE_MISMATCH",
      `Files or records that cannot be read: ${skippedCount}. Run attestry audit.`,
    );
  if (lacksOwners) await stateOnce(vault.issuer, ownersNotedFact);
  await stateOnce(vault.issuer, sidecarsCheckedFact);
}

/** Returns false if the file must wait for the registers. */
async function upgradeFile(deps: OwnersUpgradeDeps, object: ObjectFacts): Promise<boolean> {
  const { vault, registers } = deps;
  await separateIfMisjoined(vault, object);
  const paper = await vault.papers.read(object);
  if (!paper?.awaitsUpgrade) return true;
  if (object.state === "whole") await cancelDisposal(deps, paper);
  if (registers === undefined) return false;
  if (paper.id !== paper.originalId) return true;
  if (object.state === "whole" && paper.claims.length === 0) await stateOnce(vault.issuer, ownerlessFactOf(paper.id));
  if (object.state === "erased" && (await isLost(vault, registers, paper)))
    await stateOnce(vault.issuer, lostPaperFactOf(paper.id));
  return true;
}

async function cancelDisposal({ vault, notices }: OwnersUpgradeDeps, { id }: Paper): Promise<void> {
  const approval = disposalApprovalOf(await vault.lookup.findLatest(id));
  if (approval === undefined) return;
  // The notice comes first, since a crash may repeat it but must not lose it.
  await notices.send({
    subject: "the disposal of a register's document was canceled",
    line: `The stored file ${id} belongs to a register, so its approved disposal was canceled.`,
    advice:
      "A document is kept as long as its record. If a court orders it, erase it with attestry register erase --paper.",
  });
  await vault.custody.liftHold(id, approval.order, actor);
  vault.logger.warn({ id }, "the approved disposal of a register's paper was canceled");
}

/** Whether a record still needs the erased paper. */
async function isLost({ papers }: VaultComponents, { reader, ruleBook }: ReadContext, paper: Paper): Promise<boolean> {
  if ((await papers.find(paper.subject))?.state === "whole") return false;
  for (const { register, number } of paper.claims) {
    const record = await reader.readRecord(register, number);
    if (record !== undefined && !isExpunged(ruleBook.current(register).rules, record)) return true;
  }
  return false;
}
