/**
 * Revokes the extracts, certificates and credentials of records that have expired. A revocation in the log reaches
 * every verifier and every wallet's status list, also those that cannot read the record's last day.
 */

import { isExpiredOn } from "@attestry/core/internal/register";
import { endOfDay, formatLocalDay } from "@attestry/core/internal/time-zone";
import { createLock } from "@attestry/core/lock";
import type { RecordState } from "@attestry/core/register";
import { selectRows } from "@attestry/platform/internal/sql";
import type { RegisterStore, StoredExtract } from "../../store/register-store.ts";
import { readPaper } from "../../store/state/hidden-papers.ts";
import { hasEnded, type PaperEnding, publicEndingOf } from "../../store/state/paper-endings.ts";
import type { ReadContext, RegisterContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import { lastDayOf } from "../record-expiry.ts";

/** Returns a function that resolves once that is done for today. It works once a day, and again under new rules. */
export function createExpiryTask(context: RegisterContext, store: RegisterStore): () => Promise<void> {
  const lastRunByRegister = new Map<string, string>();
  const lock = createLock();

  async function revokeIn(register: string): Promise<void> {
    const { rules } = context.ruleBook.current(register);
    const today = formatLocalDay(context.now(), context.timeZone ?? "UTC");
    if (rules.expires === undefined || lastRunByRegister.get(register) === `${today} ${rules.terms}`) return;
    for (const number of new Set((await selectRows(store, "extracts", { register })).map(({ record }) => record))) {
      // A damaged record raises an alarm, and must not keep the others in force.
      const found = await findEndedPapers(context, register, number, today).catch(skipMismatch(undefined));
      if (!found?.papers.length) continue;
      await context.transact(async (tx) => {
        const ended = await findEndedPapers(tx, register, number, today);
        if (ended !== undefined) await tx.endExtracts(ended.papers, ended.ending);
      });
    }
    lastRunByRegister.set(register, `${today} ${rules.terms}`);
  }

  return () =>
    lock.run(async () => {
      for (const register of context.ruleBook.registers) await revokeIn(register);
    });
}

async function findEndedPapers(
  context: ReadContext,
  register: string,
  number: string,
  today: string,
): Promise<{ readonly papers: StoredExtract[]; readonly ending: PaperEnding } | undefined> {
  const { reader, ruleBook } = context;
  const { rules } = ruleBook.current(register);
  const record = await reader.readRecord(register, number);
  if (record === undefined) return undefined;
  if (!hasEnded(rules, record.state))
    return { papers: await findExpiredPapers(context, record, today), ending: { reason: "expired" } };
  // A step that revoked a record without setting a field may have left its papers in force.
  const steps = await reader.readSteps(register, number);
  const versionsBefore = steps.findLastIndex(({ parsedStep }) => rules.steps[parsedStep.name]?.to === record.state);
  const papers = ((await reader.readItem("extracts", register, number)) ?? []).filter(
    ({ version }) => version <= versionsBefore,
  );
  return { papers, ending: publicEndingOf(rules, record.state) };
}

/** The record's papers, if it has expired. An extract that was issued afterwards says so itself, and stays true. */
async function findExpiredPapers(context: ReadContext, record: RecordState, today: string): Promise<StoredExtract[]> {
  const { reader, timeZone = "UTC" } = context;
  const { register, number } = record;
  const lastDay = await lastDayOf(context, record);
  if (lastDay === undefined || !isExpiredOn(lastDay, today)) return [];
  const papers: StoredExtract[] = [];
  for (const paper of (await reader.readItem("extracts", register, number)) ?? []) {
    const { issuedAt = 0, extract } = await readPaper(context, paper.entry);
    if (extract === undefined || !(issuedAt > endOfDay(lastDay, timeZone))) papers.push(paper);
  }
  return papers;
}
