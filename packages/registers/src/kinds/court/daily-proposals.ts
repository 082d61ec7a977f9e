/** Makes the applications that a court's orders call for as time passes. */
import { freezesLinks } from "@attestry/core/internal/draft";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { RegisterContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import { proposeClosing } from "./propose-closing.ts";
import { renewFreezes } from "./renew-freezes.ts";

const pageSize = 500;

/** Returns a function that makes the proposals that are due. It reads the orders once a day, and again under new rules. */
export function createOrderProposer(context: RegisterContext): () => Promise<void> {
  const { reader, ruleBook } = context;
  const lastRunByRegister = new Map<string, string>();

  async function proposeIn(register: string): Promise<void> {
    const { rules } = ruleBook.current(register);
    if (!freezesLinks(rules)) return;
    const run = `${formatLocalDay(context.now(), context.timeZone ?? "UTC")} ${rules.hash}`;
    if (lastRunByRegister.get(register) === run) return;
    for (let after: string | undefined = ""; after !== undefined; ) {
      const { records, nextCursor } = await reader.scanRecords(register, after, pageSize);
      for (const order of records) {
        await proposeClosing(context, order);
        await renewFreezes(context, order).catch(skipMismatch(undefined));
      }
      after = nextCursor;
      await yieldToRequests();
    }
    lastRunByRegister.set(register, run);
  }

  return async () => {
    for (const register of ruleBook.registers) await proposeIn(register);
  };
}
