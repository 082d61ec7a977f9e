/** Decides how a copy that was just restored may go on, and notes that in its folder (docs/format/backup.md). */
import {
  readUnconfirmedRestores,
  restoredRetirementPrefix,
  retireFolder,
  saveWriterState,
  type WriterState,
} from "@attestry/platform/internal/folder";
import type { RestoreFacts } from "./compare-copy.ts";
import type { MissingEntries } from "./find-missing-entries.ts";
import { nameSuccessor } from "./pending-successor.ts";
import { termOf } from "./repository/snapshot.ts";
import { type CopyLocation, requireConfirmation } from "./require-confirmation.ts";
import type { RestoredContent } from "./restore-content.ts";
import { beginSuccessor, type Successor } from "./successor.ts";
import type { SourceFacts } from "./writer/read-source.ts";

interface SettlementOptions extends CopyLocation {
  readonly successor?: string | undefined;
  readonly isRehearsal?: boolean | undefined;
}

interface RestoredCopy extends RestoreFacts, RestoredContent, Pick<SourceFacts, "source" | "state"> {
  /** Why the folder that was backed up was retired, if it was. */
  readonly retirementReason: string | undefined;
  /** Whether its object store was made for it. */
  readonly hasOwnStore: boolean;
}

export interface Settlement {
  readonly successor: Successor | undefined;
  /** Whether a notary that starts on this copy will accept new statements, once it is confirmed. */
  readonly registers: boolean;
  /** Whether the copy is closed until an administrator confirms it. Only a planned move is not. */
  readonly needsConfirmation: boolean;
}

export async function settleCopy(
  options: SettlementOptions,
  copy: RestoredCopy,
  missing: MissingEntries,
): Promise<Settlement> {
  const { data, passphrase } = options;
  const { snapshot } = copy.choice;
  const isRehearsal = options.isRehearsal === true || snapshot.writer?.isRehearsal === true;

  const origin =
    options.successor && isRehearsal ? nameSuccessor(options.successor, new Date(), true) : options.successor;
  const successor = origin ? await beginSuccessor({ data, passphrase }, origin, missing.missingHead) : undefined;
  const reasonToRetire = successor ? undefined : (findReasonToRetire(copy, missing) ?? copy.retirementReason);
  if (reasonToRetire !== undefined) await retireFolder(data, reasonToRetire);

  const isPlannedMove = snapshot.isFinal && !options.isRehearsal && !successor && !reasonToRetire && !copy.keptDatabase;
  const { source, hasOwnStore } = copy;
  const isolatedState: WriterState = {
    ...copy.state,
    isolated: { origin: snapshot.origin, source, hasOwnStore, oldNotary: isRehearsal ? "running" : undefined },
  };
  // A second restore of a final snapshot gets the same term, and so cannot displace the office that has moved.
  const movedState = { ...copy.state, term: termOf(snapshot) + 1 };
  await saveWriterState(data, isPlannedMove && !isRehearsal ? movedState : isolatedState);

  if (!isPlannedMove) {
    await closeCopy(options, copy, missing, successor !== undefined);
    await saveWriterState(data, { ...isolatedState, isUnstarted: true });
  }
  const needsConfirmation = readUnconfirmedRestores(data).length > 0;
  return { successor, registers: reasonToRetire === undefined, needsConfirmation };
}

function closeCopy(
  location: CopyLocation,
  { survivingDatabase, choice, erased }: RestoredCopy,
  { lostProofs }: MissingEntries,
  isSuccessor: boolean,
): Promise<void> {
  return requireConfirmation(location, {
    backupTime: (survivingDatabase ?? choice.snapshot).time,
    erased,
    lostSubjects: [...new Set(lostProofs.map(({ subject }) => subject))],
    ...(isSuccessor && { decision: "successor" }),
    ...(survivingDatabase?.isCurrent && { hasKeptDatabase: true }),
  });
}

/**
 * Why the restored copy must not register; undefined if it may. A source that did not answer also counts as a reason,
 * since it may have seen more entries.
 */
function findReasonToRetire(
  { survivingDatabase, choice }: RestoredCopy,
  { missingHead, sourceResponses }: MissingEntries,
): string | undefined {
  const prefix = `${restoredRetirementPrefix} ${(survivingDatabase ?? choice.snapshot).treeSize} entries`;
  if (missingHead !== undefined) return `${prefix}, and lacks the log's checkpoint of size ${missingHead.size}.`;

  const hasUnreadableSnapshots = survivingDatabase === undefined && choice.unreadableSnapshots.length > 0;
  const isUncertain = hasUnreadableSnapshots || sourceResponses.some((answer) => "problem" in answer);
  return isUncertain ? `${prefix}, and it is unknown whether the log had more.` : undefined;
}
