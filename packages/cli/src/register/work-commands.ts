/** `attestry register work`, `object`, `withdraw`: lists pending applications, objects to them and withdraws them. */

import type { ApplicationQuery, ApplicationSummary, FoundRecord, RegisterClient } from "@attestry/core/client";
import { humanizeName } from "@attestry/core/internal/register";
import { describeStep, quoteText, stepOf } from "@attestry/core/internal/signing";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import { type AnswerKind, answerHash, parseRules, type Rules, signApproval } from "@attestry/core/register";
import { type Command, Option } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { checkText } from "../settings/cli-settings.ts";
import { warnIfBehind } from "../settings/stale-warning.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { checkSameStep } from "./approve.ts";
import { parseApplicationNumber } from "./documents-commands.ts";
import { waitForIndex } from "./find-command.ts";
import { describeAwaitedApprovers, describeNextStep, describeRequest } from "./format-application.ts";
import { parseParty } from "./parse-party.ts";
import {
  addReaderKeyOptions,
  connectParty,
  connectReader,
  type ReadingOptions,
  type SigningOptions,
} from "./party-session.ts";
import { printApplication } from "./print-application.ts";
import { addRegisterOptions, addSignerOptions } from "./register-client.ts";
import { addReviewOptions, createReview, type Review } from "./review.ts";

const states = ["waiting", "received", "registered", "refused"] as const;

/** The most applications in one state that are listed. */
const maxListedApplications = 1000;

interface WorkOptions extends ReadingOptions {
  readonly record?: string;
  readonly awaits?: string;
  readonly state: (typeof states)[number];
}

interface AnswerOptions extends SigningOptions {
  readonly reason: string;
}

const withdrawNotes: readonly string[] = [
  "On a ledger, a change cannot be withdrawn or refused for ten minutes after the last attempt to send it. To cancel a " +
    "change that the ledger keeps rejecting, stop all servers but one, and wait ten minutes.",
];

export function addWorkCommands(command: Command): void {
  const work = addReaderKeyOptions(addAdministratorOptions(addRegisterOptions(command.command("work"))));
  work.description(
    "Lists applications, newest first. Registrars see warnings to check before approving: a lien that remains, a " +
      'possible duplicate, or a deadline that is near. It also lists declared births that still need the "register" change.',
  );
  work.option("--record <number>", "on one record");
  work.option("--awaits <key>", "those that this key can approve");
  const stateOption = new Option("--state <state>", "for officers, waiting includes the unlisted ones");
  work.addOption(stateOption.choices(states).default("waiting"));
  addExamplesHelp(work, { "attestry register work land --key officer.pem": "the pending applications" });
  setAction<WorkOptions>(work, ({ output }, options, register) =>
    listApplications(register as string, options, output),
  );

  const addAnswerCommand = (name: string, kind: AnswerKind, description: string): Command => {
    const subcommand = addSignerOptions(
      addRegisterOptions(command.command(name)).argument("<application>", "its number"),
    );
    subcommand.description(`${description} It is signed with your key.`);
    subcommand.requiredOption("--reason <text>", "shown to the parties and the officers alone");
    addReviewOptions(subcommand);
    setAction<AnswerOptions>(subcommand, ({ output }, options, register, application) =>
      sendAnswer(
        kind,
        register as string,
        parseApplicationNumber(application),
        options,
        createReview(subcommand, output),
      ),
    );
    return subcommand;
  };
  const object = addAnswerCommand(
    "object",
    "objection",
    "Objects to an application: it is on hold until the objection is settled.",
  );
  addExamplesHelp(object, {
    'attestry register object land 18 --key owner.pem --reason "I did not sell" --dry-run':
      "shows an objection to application 18, and the command that signs it",
  });
  const withdraw = addAnswerCommand("withdraw", "withdrawal", "Withdraws your application or objection.");
  addExamplesHelp(withdraw, {
    'attestry register withdraw land 18 --key seller.pem --reason "the sale is off" --dry-run':
      "shows the applicant's withdrawal, and the command that signs it",
  });
  addNotesHelp(withdraw, withdrawNotes);
}

const answerActions: Readonly<Record<AnswerKind, string>> = {
  objection: "object to",
  refusal: "refuse",
  withdrawal: "withdraw, or withdraw your objection to,",
};

const withheldNote = "This is a placeholder. What the application would change is shown only to its parties.";

/** Signs an answer to an application, such as an objection or a withdrawal, and sends it. */
export async function sendAnswer(
  kind: AnswerKind,
  register: string,
  number: number,
  options: AnswerOptions,
  review: Review,
): Promise<ExitCode> {
  const { output } = review;
  checkText("--reason", options.reason);
  const { reason } = options;
  const { signer, client } = await connectParty(options, output);
  const application = await client.application(register, number);
  const { step, hash: about } = stepOf(application);
  const hash = answerHash({ kind, about, reason });
  const description = describeStep(step, application.values);
  review.bind(hash);
  review.show({
    ...description,
    action: `${answerActions[kind]} application ${number}`,
    details: [...description.details, `your reason: ${quoteText(reason)}`],
    notes: application.withheld === true ? [withheldNote] : [],
  });
  if (!(await review.confirm())) return review.finish(application);
  const approval = await signApproval(hash, signer);
  const senders = {
    objection: () => client.object(register, number, { reason, approval }),
    withdrawal: () => client.withdraw(register, number, { reason, approval }),
    refusal: () => client.refuse(register, number, reason, approval),
  };
  printApplication(checkSameStep(application, await senders[kind]()), output);
  return 0;
}

interface ApplicationList {
  readonly applications: ApplicationSummary[];
  /** Whether there are older ones beyond `maxListedApplications`. */
  readonly more: boolean;
  readonly behind: string | undefined;
}

async function readApplicationPages(
  client: RegisterClient,
  register: string,
  query: ApplicationQuery,
): Promise<ApplicationList> {
  const applications: ApplicationSummary[] = [];
  let behind: string | undefined;
  let before: number | undefined;
  do {
    const page = await client.applications(register, { ...query, ...(before !== undefined && { before }) });
    applications.push(...page.applications);
    behind ??= page.behind;
    before = page.next;
  } while (before !== undefined && applications.length < maxListedApplications);
  return { applications, more: before !== undefined, behind };
}

async function listApplications(register: string, options: WorkOptions, output: Output): Promise<ExitCode> {
  const { state } = options;
  const query = {
    ...(options.record !== undefined && { record: options.record }),
    ...(options.awaits !== undefined && { party: parseParty(options.awaits, "--awaits") }),
  };
  const client = await connectReader(options, output);
  const lists = [await readApplicationPages(client, register, { ...query, state })];
  if (state === "waiting") lists.push(await readApplicationPages(client, register, { ...query, state: "received" }));
  const applications = lists.flatMap((page) => page.applications);
  const more = lists.some((page) => page.more);
  const behind = lists[0]?.behind;
  const isUnfiltered = state === "waiting" && options.awaits === undefined && options.record === undefined;
  const declared = isUnfiltered ? (await waitForIndex(() => client.declared(register), output)).records : [];
  const result = {
    applications,
    ...(more && { more }),
    ...(declared.length > 0 && { declared }),
    ...(behind !== undefined && { behind }),
  };
  output.printJson(result);
  warnIfBehind(result, output);
  if (applications.length === 0) output.line("No applications found.");
  for (const {
    application,
    record,
    name,
    about = [],
    lodgedAt,
    message,
    missing = [],
    warnings = [],
    objections = [],
    requests = [],
    officesTurn,
    set,
  } of applications) {
    output.line(
      `${String(application).padStart(6)}  ${sanitize(`${record}: ${name}`)}, ${formatZonedTime(lodgedAt)}. ${sanitize(message)}`,
    );
    if (set !== undefined) output.line("        One of a set for a whole import. Approve them together with --all.");
    if (about.length > 0) output.line(`        ${sanitize(about.join("  "))}`);
    for (const line of describeAwaitedApprovers(missing)) output.line(`        ${sanitize(line)}`);
    for (const warning of warnings) output.line(`        ${output.style("yellow", sanitize(warning.message))}`);
    for (const request of requests) output.line(`        ${sanitize(describeRequest(request))}`);
    if (officesTurn) output.line(`        ${output.style("green", "Answered: it is the agency's turn.")}`);
    for (const { reason } of objections)
      output.line(`        ${output.style("red", "objection")}${reason === "" ? "" : `: ${sanitize(reason)}`}`);
  }
  if (more) output.line("There are older applications too. Narrow the list with --record or --awaits.");
  if (declared.length > 0) printRecordsAwaitingStep(parseRules((await client.rules(register)).text), declared, output);
  return 0;
}

/** Prints the records for whose next step nobody has applied, grouped by what they await. */
function printRecordsAwaitingStep(rules: Rules, records: readonly FoundRecord[], output: Output): void {
  const describeWait = ({ state, awaits }: FoundRecord): string => {
    const [step = "STEP", ...otherSteps] = awaits?.steps ?? [];
    const heading = awaits?.request
      ? `Unanswered request: ${awaits.request.kind}.`
      : `${humanizeName(state)}, and not yet ${rules.steps[step]?.to ?? "decided"}.`;
    const alternatives = otherSteps.length === 0 ? "" : ` (or ${otherSteps.join(", ")} in place of ${step})`;
    return `${heading} ${describeNextStep(rules, "NUMBER", step)}${alternatives}`;
  };

  for (const [heading, group] of Map.groupBy(records, describeWait)) {
    output.line(sanitize(heading));
    for (const { number, about = [], awaits } of group) {
      output.line(`        ${sanitize([number, ...about].join("  "))}`);
      const { application, text } = awaits?.request ?? {};
      if (text !== undefined) output.line(`          ${sanitize(`Application ${application}: ${quoteText(text)}`)}`);
    }
  }
}
