/**
 * A counter's copy shows a scan, and says whether its instrument is void. A step that changes either ends the copy, and so
 * does canceling the recording.
 */
import { cancelsRecord, parseStepMeaning, voidLinkKind } from "@attestry/core/internal/register";
import { isPublicRegister, type RecordState, recordSubject } from "@attestry/core/register";
import { findAllEntries } from "@attestry/notary/internal/log";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { NewStep } from "../store/state/draft-changes.ts";
import { type LoggedPaper, publicEndingOf } from "../store/state/paper-endings.ts";
import type { WriteLock } from "../store/state/register-context.ts";
import { isOrderPublic, readVoidingOrder } from "./voiding-order.ts";

/** Anybody can ask for copies, so a record may have any number. */
const batchSize = 100;

/**
 * Call it before the application's step is registered. The log names a copy's record only while the register is public,
 * so only those copies are found.
 */
export async function findOutdatedCopies(
  tx: WriteLock,
  application: RegisterApplication,
  recordAfter: RecordState,
): Promise<NewStep["voiding"]> {
  const { register, number, links } = recordAfter;
  const { setsScan, isRewrite } = parseStepMeaning(application.step);
  const isRescan = application.step.version > 0 && setsScan && !isRewrite;
  const isCanceled = cancelsRecord(application.step.name) && tx.kindOf(register).fileType === "scan";
  if (
    !(isRescan || isCanceled || links.some(({ kind }) => kind === voidLinkKind)) ||
    !tx.ruleBook.history(register).some(({ rules }) => isPublicRegister(rules))
  )
    return undefined;
  const recordBefore = await tx.reader.readRecord(register, number);
  const orderBefore = recordBefore && (await readVoidingOrder(tx, recordBefore));
  const order = await readVoidingOrder(tx, recordAfter, application);
  if (orderBefore === order && !isRescan && !isCanceled) return undefined;
  await tx.issuer.notaryState.log.refresh(); // another notary may have just made a copy
  const subject = recordSubject(register, number);
  const outdatedCopies: LoggedPaper[] = [];
  for (const issuer of [tx.issuer.name, ...tx.earlierIssuers.map((earlier) => earlier.issuer)]) {
    let beforeIndex: number | undefined;
    do {
      const entries = await findAllEntries(tx.entryFinder, { subject, issuer, beforeIndex }, batchSize);
      const copies = entries.filter(
        ({ statement }) => statement.contentType === "application/pdf" && statement.extract === undefined,
      );
      const statuses = await tx.entryFinder.statusesOf(copies);
      for (const [position, { index, leafHash }] of copies.entries())
        if (statuses[position] !== "superseded" && statuses[position] !== "revoked")
          outdatedCopies.push({ register, record: number, entry: index, leafHash });
      beforeIndex = entries[batchSize - 1]?.index;
    } while (beforeIndex !== undefined);
  }
  const { rules } = tx.ruleBook.current(register);
  const isVoid = isOrderPublic(rules) && order !== undefined && !isCanceled;
  return {
    copies: outdatedCopies,
    ending: isVoid ? { reason: "void", order } : publicEndingOf(rules, recordAfter.state),
  };
}
