/** Notes the records of the papers that versions up to 0.5.0 stored. Only the records and applications named them. */
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { isInRange } from "@attestry/core/internal/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { documentsOf } from "@attestry/registers/internal/applications";
import { listScanSubjects } from "@attestry/registers/internal/records";
import type { ReadContext } from "@attestry/registers/internal/store";
import type { NewClaim, VaultPapers } from "@attestry/vault/internal/papers";

type Claims = readonly NewClaim[] | "damaged";

const batchSize = 200;
const orDamaged = fallbackIf(hasCode("UNAVAILABLE_MISMATCH", "FATAL_CORRUPT"), "damaged" as const);

/** Safe to repeat. Returns how many records, applications and files were skipped as damaged. */
export async function claimPapers(context: ReadContext, papers: VaultPapers, signal: AbortSignal): Promise<number> {
  const batch: NewClaim[] = [];
  let damagedCount = 0;
  async function flush(): Promise<void> {
    const claims = batch.splice(0);
    if ((await papers.claim(claims).catch(orDamaged)) !== "damaged") return;
    for (const claim of claims) if ((await papers.claim([claim]).catch(orDamaged)) === "damaged") damagedCount++;
  }
  for (const register of context.ruleBook.registers)
    for (const listClaims of [listDocumentClaims, listScanClaims])
      for await (const claims of listClaims(context, register)) {
        signal.throwIfAborted();
        if (claims === "damaged") damagedCount++;
        else if (batch.push(...claims) >= batchSize) await flush();
        await yieldToRequests();
      }
  await flush();
  return damagedCount;
}

async function* listDocumentClaims({ reader, gaps }: ReadContext, register: string): AsyncGenerator<Claims> {
  const last = await reader.lastApplicationNumber(register);
  const skippedRanges = (await gaps.list(register)).map(({ applications }) => applications);
  for (let number = 1; number <= last; number++) {
    for (const range of skippedRanges) if (isInRange(range, number)) number = range.to + 1;
    const application = await reader.readApplication(register, number).catch(orDamaged);
    if (application === undefined || application === "damaged") yield application ?? [];
    else
      yield documentsOf(application).map(({ object: id }) => ({
        paper: { id },
        register,
        number: application.record,
        application: number,
      }));
  }
}

async function* listScanClaims(context: ReadContext, register: string): AsyncGenerator<Claims> {
  const { reader, ruleBook } = context;
  if (!ruleBook.history(register).some(({ rules }) => rules.kind === "recorder")) return;
  for (let after: string | undefined = ""; after !== undefined;) {
    const { records, damagedNumbers, nextCursor } = await reader.scanRecords(register, after, batchSize);
    yield* damagedNumbers.map(() => "damaged" as const);
    for (const record of records) {
      const claimOf = (subject: string | undefined): NewClaim[] =>
        subject === undefined ? [] : [{ paper: { subject }, register, number: record.number }];
      yield await listScanSubjects(context, record).then((subjects) => subjects.flatMap(claimOf), orDamaged);
    }
    after = nextCursor;
  }
  if ((await reader.countMissingRecords(register)) > 0) yield "damaged";
}
