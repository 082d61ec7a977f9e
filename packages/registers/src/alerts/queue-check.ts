/** Finds alerts that are missing from the queue according to proved state, raises an alarm, and queues them again. */

import { secondsPerDay } from "@attestry/core/internal/units";
import { createSealCheck } from "@attestry/platform/internal/keys";
import type { RegisterStore } from "../store/register-store.ts";
import { alertCheckWindowSeconds, filterQueueable, findMissingAlerts } from "../store/state/due-alerts.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { listNews } from "../store/tables/news-queries.ts";
import { addDeliveries } from "../store/tables/news-rows.ts";

export interface QueueCheck {
  /** Notes an application that this notary has just changed. */
  markAsChanged(register: string, number: number): void;
  /**
   * Checks the alerts of the noted applications. A minute after the start, and then daily, it also checks every
   * application that had a recent event.
   */
  run(): Promise<void>;
}

/** The time from start-up to the first check of all recent applications. Later ones are `checkIntervalSeconds` apart. */
export const firstCheckDelaySeconds = 60;
const checkIntervalSeconds = secondsPerDay;
const pageSize = 200;

export function createQueueCheck(context: RegisterContext, store: RegisterStore, signal: AbortSignal): QueueCheck {
  const { issuer, now } = context;
  const isSealed = createSealCheck(issuer.notaryState.keys);
  const changedApplications = new Map<string, readonly [register: string, number: number]>();
  let nextFullCheckAt = now() + firstCheckDelaySeconds;

  const markAsChanged: QueueCheck["markAsChanged"] = (register, number) =>
    void changedApplications.set(`${register}/${number}`, [register, number]);

  async function findMissing({ reader }: ReadContext, register: string, number: number) {
    const application = await reader.readApplication(register, number).catch(skipMismatch(undefined));
    return application === undefined ? [] : findMissingAlerts({ ...reader, store, isSealed }, application, now());
  }

  async function requeueMissing(register: string, number: number): Promise<void> {
    if ((await findMissing(context, register, number)).length === 0) return;
    // Checks again in a transaction, because a subscription may have ended between the reads of the first check.
    await context.transact(async (tx) => {
      const missing = await findMissing(tx, register, number);
      if (missing.length === 0) return;
      issuer.notaryState.log.mismatches.report({ part: "registers", kind: "alerts", register, id: String(number) });
      await store.write((connection) => addDeliveries(connection, filterQueueable(missing)));
    });
  }

  /**
   * Notes the applications that had a recent event. This misses an event whose row was deleted; the audit finds that,
   * since it goes through all application numbers.
   */
  async function markRecentAsChanged(register: string): Promise<void> {
    for (let before: number | undefined; ;) {
      const page = await listNews(store, register, { before }, pageSize);
      const recent = page.filter(({ time }) => time > now() - alertCheckWindowSeconds);
      for (const { application } of recent) markAsChanged(register, application);
      if (recent.length === 0 || page.length < pageSize) return;
      before = page.at(-1)?.id;
    }
  }

  return {
    markAsChanged,
    async run() {
      if (now() >= nextFullCheckAt) {
        for (const register of context.ruleBook.registers) await markRecentAsChanged(register);
        nextFullCheckAt = now() + checkIntervalSeconds;
      }
      for (const [key, [register, number]] of changedApplications) {
        if (signal.aborted) return;
        changedApplications.delete(key);
        await requeueMissing(register, number);
      }
    },
  };
}
