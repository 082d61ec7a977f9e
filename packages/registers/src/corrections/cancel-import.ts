/** Cancels every record that was imported from one file. */

import type { CanceledImport, ImportCancellation } from "@attestry/core/client";
import type { Hash } from "@attestry/core/register";
import { definePageSize, yieldToRequests } from "@attestry/platform/internal/system";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import { type ReadContext, type RegisterContext, recordNotFoundError } from "../store/state/register-context.ts";
import type { RegisterView } from "../views/register-view.ts";
import { cancelStep } from "./cancel-step.ts";
import { correctionError } from "./correction-error.ts";
import { fileSet, readVisibleHistory, type SetMember } from "./correction-set.ts";

/** How many of the register's records one request looks at. A busy database must file them before the client times out. */
const pageSize = definePageSize(200);

/** Files one page. Records that are hidden from the viewer are left out. @throws NOT_FOUND, MALFORMED_REQUEST */
export async function cancelImport(
  context: RegisterContext,
  view: RegisterView,
  number: string,
  { after = "", ...request }: ImportCancellation,
): Promise<CanceledImport> {
  const { register } = view.rules;
  const [firstStep] = await readVisibleHistory(context, view, number);
  if (firstStep === undefined) throw recordNotFoundError(register, number);

  const source = firstStep.origin === "import" ? firstStep.sources[0] : undefined;
  if (source === undefined)
    throw correctionError(
      "no_source",
      `The first entry of ${number} names no imported file, so nothing says which records came with it. Cancel each record by itself.`,
    );

  const { members, next } = await listImported(context, view, source, after);
  const answer = await fileSet(context, { ...request, register, cancel: true }, members);
  return { ...answer, ...(next !== undefined && { next }) };
}

/** A page ends at a visible record, so that `next` reveals nothing. */
async function listImported(
  context: ReadContext,
  view: RegisterView,
  source: Hash,
  after: string,
): Promise<{ readonly members: SetMember[]; readonly next?: string }> {
  const members: SetMember[] = [];
  let visibleCount = 0;

  for (let cursor: string | undefined = after; cursor !== undefined;) {
    const page = await context.reader.scanRecords(view.rules.register, cursor, pageSize());
    await Promise.all(page.damagedNumbers.map(view.readRecord)); // throws, rather than leave a record out
    for (const { number } of page.records) {
      await yieldToRequests();
      const history = await readVisibleHistory(context, view, number);
      const [first] = history;
      if (first === undefined) continue;

      if (first.origin === "import" && first.sources[0] === source && findRecordCancellation(history) === undefined)
        members.push({ number, application: first.number, findWanted: cancelStep });
      if (++visibleCount === pageSize()) return { members, next: number };
    }
    cursor = page.nextCursor;
  }
  return { members };
}
