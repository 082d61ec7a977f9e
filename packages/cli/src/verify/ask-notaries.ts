/** Verifies a file at the notary that answers for it, and notes in the report whom it asked. */
import type { ChosenNotary } from "./choose-notary.ts";
import type { FileReport, VerifyContext } from "./judge-exhibit.ts";

interface Answer<Report> {
  readonly notary: ChosenNotary;
  readonly report: Report;
}

/**
 * If the trust file names several notaries, a file with a proof is asked about only at the notary of that proof's log.
 * Any other file is searched for at all of them.
 */
export async function askNotaries(
  context: VerifyContext,
  verify: (context: VerifyContext) => Promise<FileReport>,
): Promise<FileReport> {
  const { notaries = [] } = context;
  if (notaries.length === 0) return verify(context);
  const origin = notaries.length > 1 ? (await verify({ ...context, reach: undefined })).entry?.origin : undefined;
  const ownNotary = notaries.find(({ origins }) => origin !== undefined && origins.includes(origin));
  const answers = await Promise.all(
    (ownNotary === undefined ? notaries : [ownNotary]).map(async (notary) => {
      const report = await verify({ ...context, reach: notary.reach, isNotaryNamed: notary.source === "named" });
      return { notary, report: noteAsked(report, notary, await findAdvice(notary, context)) };
    }),
  );
  const report = chooseReport(answers);
  const contents = report.contents?.map((document, index) =>
    chooseReport(answers.map((answer) => ({ ...answer, report: answer.report.contents?.[index] ?? document }))),
  );
  return { ...report, ...(contents && { contents }) };
}

/**
 * Returns the advice, unless the notary serves a log of the trust file. This machine may well run that very notary, and
 * then there is nothing to advise.
 */
async function findAdvice({ advice, reach }: ChosenNotary, { trust }: VerifyContext): Promise<string | undefined> {
  if (advice === undefined) return undefined;
  const connection = await reach();
  const isTrustedLog = "status" in connection && trust?.logs.some(({ origin }) => origin === connection.status.origin);
  return isTrustedLog ? undefined : advice;
}

function noteAsked<Report extends FileReport>(
  report: Report,
  notary: ChosenNotary,
  advice: string | undefined,
): Report {
  const { url, source } = notary;
  const contents = report.contents?.map((document) => noteAsked(document, notary, advice));
  const summary = advice === undefined ? report.summary : `${report.summary} ${advice}`;
  return { ...report, summary, asked: { url, source }, ...(contents && { contents }) };
}

/**
 * Ranks the notaries' answers: an answer's rank is the first rule that it meets. An entry counts most if it comes from
 * the notary of its own log, so another agency's entry cannot hide a withdrawal in that log. A file is reported as not
 * found only if every notary says so.
 */
const ranking: readonly ((answer: Answer<FileReport>) => boolean)[] = [
  (answer) => isOfOwnLog(answer) && answer.report.verdict !== "verified",
  isOfOwnLog,
  ({ report }) => report.entry !== undefined,
  ({ report }) => report.verdict !== "not_found",
];

function isOfOwnLog({ notary, report: { entry } }: Answer<FileReport>): boolean {
  return entry !== undefined && notary.origins.includes(entry.origin);
}

function chooseReport<Report extends FileReport>(answers: readonly Answer<Report>[]): Report {
  const [best] = [...ranking.flatMap((rule) => answers.filter(rule)), ...answers];
  if (best === undefined) throw new RangeError("No notary was asked.");
  return best.report;
}
