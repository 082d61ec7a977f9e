/** The work queue: the undecided applications of all the registers that this person works in, the oldest first. */
import { Fragment, type VNode } from "preact";
import type { PageProps } from "../../page-props.ts";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { SignIn } from "../../parts/sign-in.tsx";
import { Table } from "../../parts/table.tsx";
import type { Session } from "../../session.ts";
import { listQueueRegisters } from "../../staff-menu.ts";
import { useRegisterTitles } from "../../use-profiles.ts";
import { useRemote } from "../../use-remote.ts";
import { useViewer } from "../../use-viewer.ts";
import type { words as en } from "../../words/en/staff.ts";
import { DeclaredRecords } from "../registers/declared-records.tsx";
import { applicationHref, workHref } from "../registers/register-hrefs.ts";
import { formatTerm, withRegisterTerms } from "../registers/terms.ts";
import { useExtensionQueues } from "./extension-queues.ts";
import { listUndecided } from "./queues.ts";
import { Age, QueueTable } from "./tallies.tsx";
import "../../style/registers.scss";
import "../../style/home.scss";

type Words = typeof en;

export function Page({ words }: PageProps<Words>): VNode {
  const { value: viewer, problem } = useViewer();
  return (
    <div class="registers home">
      <h1>{words.allQueues}</h1>
      {problem && <ProblemAlert error={problem} />}
      {viewer?.session.signedIn === false && <SignIn text={words.signIn} session={viewer.session} />}
      {viewer?.session.signedIn && (
        <WorkQueue
          words={words}
          session={viewer.session}
          registers={listQueueRegisters(viewer.session, viewer.registers)}
        />
      )}
    </div>
  );
}

interface WorkQueueProps {
  readonly words: Words;
  readonly session: Session;
  readonly registers: readonly string[];
}

function WorkQueue({ words, session, registers }: WorkQueueProps): VNode {
  const extensionQueues = useExtensionQueues(session);
  const titleOf = useRegisterTitles(registers);
  const { value: lists, problem } = useRemote(
    () => Promise.all(registers.map(async (register) => ({ register, ...(await listUndecided(register)) }))),
    registers.join(),
  );
  const applications = lists
    ?.flatMap(({ register, applications }) => applications.map((application) => ({ ...application, register })))
    .sort((a, b) => a.lodgedAt.localeCompare(b.lodgedAt));
  return (
    <>
      {problem && <ProblemAlert error={problem} />}
      <p role="status">
        {!lists && !problem && words.loading}
        {applications?.length === 0 && words.work.nothing}
        {lists?.some(({ hasMore }) => hasMore) && words.hasOlder}
      </p>
      {applications !== undefined && applications.length > 0 && (
        <Table columns={[words.application, words.about, words.age]}>
          {applications.map(({ register, application, name, record, about = [], lodgedAt }) => (
            <tr key={`${register} ${application}`}>
              <th scope="row">
                <a href={applicationHref(register, application)}>
                  {formatTerm(withRegisterTerms(words.work, register).terms.steps, name)} {record}
                </a>
              </th>
              <td>
                <bdi>{[...about, titleOf(register)].join(" · ")}</bdi>
              </td>
              <td>
                <Age words={words} since={lodgedAt} />
              </td>
            </tr>
          ))}
        </Table>
      )}
      <DeclaredRecords terms={words.work.terms} />
      {extensionQueues.map(({ heading, sources }) => (
        <Fragment key={heading}>
          <h2>{heading}</h2>
          <QueueTable words={words} sources={sources} />
        </Fragment>
      ))}
      <h2>{words.byRegister}</h2>
      <ul class="home__links">
        {registers.map((register) => (
          <li key={register}>
            <a href={workHref(register)}>{titleOf(register)}</a>
          </li>
        ))}
      </ul>
    </>
  );
}
