/**
 * Judges a paper that has no entry of its own, but is a document of a registered step. The step names the paper's hash,
 * and the log has the step's, so the paper gets the verdict of the step.
 */
import { decodeBase64Url, encodeHex } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { isAttestryError } from "../../errors.ts";
import { ifValid } from "../../fallback.ts";
import { closedSubject, recordSubject, stepContentType } from "../../register/subject.ts";
import type { PaperStep } from "../api-types.ts";
import type { Answer, JudgeContext } from "./answer.ts";
import { isGenuine } from "./precedence.ts";
import { judge, obstructed, unreachable } from "./proof.ts";

/** The most steps that are checked. */
const mostSteps = 8;

/** @param absent the answer that the log has no entry with this hash; it stays if no register knows the paper */
export async function judgeByStep(absent: Answer, digest: Uint8Array, context: JudgeContext): Promise<Answer> {
  const reached = await context.reach?.();
  if (reached === undefined || "error" in reached || reached.findPaper === undefined) return absent;
  const instead = (answer: Answer): Answer => ({ ...absent, ...answer, warnings: absent.warnings });
  const found = await reached.findPaper(digest).catch((error: unknown) => {
    if (isAttestryError(error)) return error;
    throw error;
  });
  // A notary without registers, or of an earlier version, has no such route.
  if (isAttestryError(found)) return found.code === "NOT_FOUND" ? absent : instead(unreachable(found.message));
  const steps = found.steps.slice(0, mostSteps);
  const isSure = found.incomplete !== true && found.behind === undefined;
  if (steps.length === 0) return isSure ? absent : instead(obstructed("indexing", "reached"));
  const answers: Answer[] = [];
  for (const step of steps) if (step.step !== undefined) answers.push(await judgeStep(step, digest, context));
  if (answers.length === 0) return instead({ ...obstructed("step_unproven", "reached"), behindSteps: steps });
  const chosen = answers.find(({ verdict }) => verdict === "verified") ?? (answers[0] as Answer);
  const behindSteps = answers.flatMap((one) => (one.verdict === chosen.verdict && one.behindSteps) || []);
  // The proof file is the step's. Saved beside the paper, it would call the paper altered.
  return instead({ ...chosen, proof: undefined, ...(behindSteps.length > 0 && { behindSteps }) });
}

async function judgeStep(told: PaperStep, digest: Uint8Array, context: JudgeContext): Promise<Answer> {
  const [{ parseRegisteredStep }, { parseStep }] = await Promise.all([
    import("../../register/registered.ts"),
    import("../../register/step.ts"),
  ]);
  const damaged = obstructed("damaged_copy", "reached", "The step that it names does not have this paper.");
  const bytes = ifValid(() => decodeBase64Url(String(told.step)));
  const registered = bytes && ifValid(() => parseRegisteredStep(bytes));
  const step = registered && ifValid(() => parseStep(registered.step));
  if (!bytes || !registered || !step?.instruments.includes(encodeHex(digest))) return damaged;
  if (!Number.isSafeInteger(told.entryIndex) || told.entryIndex < 0) return damaged;
  const question = { digest: sha256(bytes), record: told.entryIndex, isOfEntry: true };
  const answer = await judge(question, { ...context, rehash: undefined });
  const { statement } = answer.report ?? {};
  if (statement === undefined) return answer.verdict === "not_found" ? damaged : answer;
  if (answer.verdict === "untrusted") return answer;
  // Only the notary can use these subjects; `verify` has checked that.
  const isOfRecord = [closedSubject, recordSubject(step.register, step.record)].includes(statement.subject);
  if (!isGenuine(answer) || statement.contentType !== stepContentType || !isOfRecord) return damaged;
  const registeredAt = new Date(registered.entered * 1000).toISOString().replace(".000", "");
  // The notary knows the agency's time zone, which moves the day by one at most.
  const isNear = Math.abs(Date.parse(`${told.day}T12:00Z`) / 1000 - registered.entered) <= 26 * 3600;
  const { register, record, name, at } = step;
  const proven = { register, record, name, application: at.number, registeredAt };
  return { ...answer, behindSteps: [{ ...told, ...proven, day: isNear ? told.day : registeredAt.slice(0, 10) }] };
}
