/** The applications that await the people with this device's passkeys, in every register. */
import type { ApplicationQuery, ApplicationSummary } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { VNode } from "preact";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { Time } from "../../parts/time.tsx";
import type { OwnPasskey } from "../../passkeys.ts";
import { useRemote } from "../../use-remote.ts";
import { hasOpenRequest } from "./approvers.ts";
import { DeclaredRecords } from "./declared-records.tsx";
import type { ApplicationWords } from "./display-context.ts";
import { forgetLodged, listLodged } from "./lodged-applications.ts";
import { readCurrentPass } from "./pass.ts";
import { readKnownSession } from "./recognition.ts";
import { SummaryLine } from "./record-summary.tsx";
import { fetchRules, registers } from "./register-client.ts";
import { applicationHref, recordHref } from "./register-hrefs.ts";
import { formatTerm, withRegisterTerms } from "./terms.ts";

export interface ListedApplication extends ApplicationSummary {
  readonly register: string;
}

/** The first page of applications from every register. */
export async function listInAllRegisters(query: ApplicationQuery): Promise<ListedApplication[]> {
  const pages = (await registers.registers()).map(async ({ name: register }) =>
    (await registers.applications(register, query)).applications.map((summary) => ({ ...summary, register })),
  );
  return (await Promise.all(pages)).flat();
}

/** Citizens' applications that an office of these people decides, but that are not listed until an official signs. */
async function findUnlisted(passkeys: readonly OwnPasskey[]): Promise<ListedApplication[]> {
  const signedApplications = (await listInAllRegisters({ state: "received" })).filter(
    ({ signedByApplicant }) => signedByApplicant,
  );
  const matches = signedApplications.map(async (summary) => {
    const { steps, officials } = await fetchRules(summary.register);
    const deciders = steps[summary.name]?.needs.flat().flatMap((office) => officials[office] ?? []);
    return passkeys.some(({ party }) => deciders?.includes(party)) ? [summary] : [];
  });
  return (await Promise.all(matches)).flat();
}

/** The applications that these people have lodged in this tab, and have yet to approve. The notary lists none of them. */
async function findUnsigned(passkeys: readonly OwnPasskey[]): Promise<ListedApplication[]> {
  const ownLodged = listLodged().filter(({ applicant }) => passkeys.some(({ party }) => party === applicant));
  const matches = ownLodged.map(async (lodged) => {
    const { register, application, lodgedAt } = lodged;
    const found = await registers.application(register, application).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    if (found === undefined) return []; // it may be hidden only from the present pass
    if (found.lodgedAt === lodgedAt && found.state === "received" && !found.signedByApplicant)
      return [{ ...found, register }];
    forgetLodged(lodged);
    return [];
  });
  return (await Promise.all(matches)).flat();
}

/** The applications that await these people's approval, or their answer to a request for more. */
async function findAwaiting(passkeys: readonly OwnPasskey[], hasProvedKey: boolean): Promise<ListedApplication[]> {
  const lists = await Promise.all([
    ...passkeys.map(({ party }) => listInAllRegisters({ party })),
    hasProvedKey
      ? listInAllRegisters({ own: true }).then((ownApplications) => ownApplications.filter(hasOpenRequest))
      : [],
    hasProvedKey ? findUnlisted(passkeys) : [],
    hasProvedKey ? findUnsigned(passkeys) : [],
  ]);
  return [...new Map(lists.flat().map((summary) => [`${summary.register} ${summary.application}`, summary])).values()];
}

export function PendingApplications({
  words,
  passkeys,
}: {
  readonly words: ApplicationWords;
  readonly passkeys: readonly OwnPasskey[];
}): VNode {
  const { ownPasskey: labels } = words;
  const { value, problem } = useRemote(
    async () => {
      const hasProvedKey = readCurrentPass() !== undefined || (await readKnownSession()).party !== undefined;
      return { hasProvedKey, awaitingApplications: await findAwaiting(passkeys, hasProvedKey) };
    },
    passkeys.map(({ party }) => party).join(),
    30_000,
  );
  const { hasProvedKey, awaitingApplications } = value ?? {};
  return (
    <section aria-labelledby="awaits">
      <h2 id="awaits">{labels.awaitingHeading}</h2>
      {problem && <ProblemAlert error={problem} />}
      <p role="status">
        {awaitingApplications?.length === 0 && (hasProvedKey ? labels.nothing : labels.nothingPublic)}
      </p>
      <ul class="found">
        {awaitingApplications?.map(
          ({
            register,
            application,
            record,
            name,
            about,
            lodgedAt,
            requests,
            officesTurn,
            reason,
            reapproval,
            set,
          }) => (
            <li key={`${register} ${application}`} class="found__one">
              <h3>
                <a href={applicationHref(register, application)}>
                  {formatTerm(withRegisterTerms(words, register).terms.steps, name)}
                </a>
              </h3>
              <SummaryLine texts={about} />
              <p>
                <a href={recordHref(register, record)}>{words.record(record)}</a>, {words.lodged}{" "}
                <Time at={lodgedAt} isDateOnly />
              </p>
              {set !== undefined && <p>{words.terms.correction.partOfImport}</p>}
              {hasOpenRequest({ requests }) && <p class="next">{words.terms.next.moreRequested}</p>}
              {reapproval && (
                <p class="next">
                  {reason === "IMPOSSIBLE" ? words.terms.waits.IMPOSSIBLE : words.terms.next.reapproval}
                </p>
              )}
              {officesTurn && (
                <p class="next">
                  <strong>{`${words.terms.next.answered} ${words.terms.next.officesTurn}`}</strong>
                </p>
              )}
            </li>
          ),
        )}
      </ul>
      {hasProvedKey && <DeclaredRecords terms={words.terms} />}
    </section>
  );
}
