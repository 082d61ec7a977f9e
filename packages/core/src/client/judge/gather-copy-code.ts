/** Finds the certified copy that a QR code was printed on, so that the code gets the verdict of the file. */
import { decodeHex } from "../../bytes.ts";
import { isAttestryError } from "../../errors.ts";
import { parseOrderCode } from "../../register/order-code.ts";
import { recordSubject } from "../../register/record-subject.ts";
import { type ConnectedNotary, checkNotary } from "../check-notary.ts";
import { collectEntries } from "../find-entries.ts";
import type { Gathered } from "./claims.ts";
import { incompleteResult, judge, unreachableResult } from "./judge-proof.ts";
import { judgeStepDocument } from "./judge-step.ts";
import type { CopyAddress, JudgeContext, JudgeResult } from "./judge-types.ts";
import { emptyResultDetails } from "./verdict-precedence.ts";

/** Anybody can ask for copies, so a record may have any number of entries. Only this many are read. */
const maxEntries = 2000;
/** The record's extracts are PDFs too. This many PDFs are tried. */
const maxCandidates = 8;

const notFound: JudgeResult = { verdict: "not_found", outcome: "not_found", contact: "reached", ...emptyResultDetails };

export async function gatherCopyCode(address: CopyAddress, context: JudgeContext): Promise<Gathered> {
  const result = await judgeCopyCode(address, context).catch((error: unknown) => {
    if (!isAttestryError(error)) throw error;
    return unreachableResult(error.message);
  });
  return { claims: [{ kind: "named", result }] };
}

/** The copy is the first that was registered at or after the time in its code. Without a time, it is the newest. */
async function judgeCopyCode(
  { register, record, issuedAt, order }: CopyAddress,
  context: JudgeContext,
): Promise<JudgeResult> {
  const { reached: connection, isTrusted } = checkNotary(await context.reach?.(), context.pins, context.trust);
  if (connection === undefined) return incompleteResult("not_asked", "not_asked");
  if ("error" in connection) return unreachableResult(connection.error.message);
  if (!isTrusted) return incompleteResult("other_keys", "other_keys");
  if (order !== undefined) return judgeOrderCode(order, connection, context);
  const subject = recordSubject(register, record);
  const { entries, more } = await collectEntries(connection.notary, { subject }, maxEntries);
  const timeOf = (entry: (typeof entries)[number]): number => Date.parse(entry.issuedAt ?? entry.registeredAt) / 1000;
  const pdfs = entries.filter((entry) => entry.contentType === "application/pdf" && timeOf(entry) >= (issuedAt ?? 0));
  const oldest = entries.at(-1);
  if (more && oldest !== undefined && issuedAt !== undefined && timeOf(oldest) >= issuedAt)
    return incompleteResult("too_many", "reached");
  for (const { index, hash } of (issuedAt === undefined ? pdfs : pdfs.toReversed()).slice(0, maxCandidates)) {
    const result = await judge({ record: index, digest: decodeHex(hash), isOfEntry: true }, context);
    const { statement, issuedBy } = result.report ?? {};
    if (issuedBy === undefined || (statement?.subject === subject && issuedBy.capacity !== undefined)) return result;
  }
  if (pdfs.length > maxCandidates) return incompleteResult("too_many", "reached");
  const behind = connection.status.behind ?? connection.answers?.behind;
  if (behind !== undefined) return incompleteResult("behind", "behind", String(behind));
  const gap = connection.status.gaps?.at(-1);
  if (gap !== undefined && issuedAt !== undefined && issuedAt * 1000 <= Date.parse(gap.time))
    return incompleteResult(
      "behind",
      "behind",
      "The server has since been restored from a backup, which may lack this copy.",
    );
  return notFound;
}

/** The code of an order's copy names the judge's document, and gets its verdict. */
async function judgeOrderCode(text: string, connection: ConnectedNotary, context: JudgeContext): Promise<JudgeResult> {
  const code = parseOrderCode(text);
  if (code === undefined) return notFound;
  const digest = decodeHex(code.hash);
  const { steps = [], incomplete, behind } = (await connection.findPaper?.(digest, code.key)) ?? { incomplete: true };
  if (behind !== undefined) return incompleteResult("behind", "behind", String(behind));
  // The register gives the caption only for the right key.
  const orderSteps = steps.filter(({ caption }) => caption !== undefined);
  if (orderSteps.length > 0) return judgeStepDocument(orderSteps, digest, context);
  return incomplete ? incompleteResult("indexing", "reached") : notFound;
}
