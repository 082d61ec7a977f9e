/** What an examiner has asked the parties for, and the form to ask without refusing. */
import type { ApplicationRequest } from "@attestry/core/client";
import type { VNode } from "preact";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { Icon } from "../../../parts/icons.tsx";
import { Time } from "../../../parts/time.tsx";
import { readOwnPasskeys } from "../../../passkeys.ts";
import { hasPermission, type Session } from "../../../session.ts";
import { useAction } from "../../../use-action.ts";
import type { ApplicationWords } from "../display-context.ts";
import { signPassUnlessRecognized } from "../recognition.ts";
import { createRegistersClient } from "../register-client.ts";
import type { ApplicationData } from "./load-application.ts";
import { ReasonForm } from "./reason-form.tsx";

type Words = ApplicationWords["requests"];

export function InformationRequests({
  words,
  requests,
}: {
  readonly words: Words;
  readonly requests: readonly ApplicationRequest[];
}): VNode | null {
  if (requests.length === 0) return null;
  return (
    <section aria-labelledby="requests">
      <h2 id="requests">{words.heading}</h2>
      <ul class="changes">
        {requests.map(({ text, askedAt, answeredAt }) => (
          <li key={askedAt + text} class="changes__one">
            {text === "" ? words.textHidden : <bdi>{text}</bdi>}
            <span class="holders__note">
              <Time at={askedAt} isDateOnly /> · {answeredAt === undefined ? words.unanswered : words.answered}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

export interface RequestFormProps {
  readonly words: Words;
  readonly applicationData: ApplicationData;
  readonly session: Session | undefined;
  onDone(): Promise<void>;
}

export function RequestForm({
  words,
  applicationData: { application, step, rules },
  session,
  onDone,
}: RequestFormProps): VNode | null {
  const { busy, error, run } = useAction();
  const isRegistrar = session !== undefined && hasPermission(session, "register:decide");
  const officials = rules.steps[step.name]?.needs.flat().flatMap((office) => rules.officials[office] ?? []);
  const isOfficial = readOwnPasskeys().some(({ party }) => party !== step.applicant && officials?.includes(party));
  if (application.state !== "waiting" || !(isRegistrar || isOfficial)) return null;
  const sendRequest = async (text: string): Promise<void> => {
    if (!isRegistrar) await signPassUnlessRecognized(rules);
    await createRegistersClient(isRegistrar ? session : undefined).ask(step.register, application.application, text);
    await onDone();
  };
  return (
    <details key={application.requests?.length} class="panel">
      <summary>
        <h3>{words.requestMore}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="panel__body">
        <p>{words.text}</p>
        {error && <FailureAlert words={words} error={error} />}
        <ReasonForm
          id="ask"
          words={words}
          submitLabel={words.submit}
          busy={busy}
          onReason={(text) => run(() => sendRequest(text))}
        />
      </div>
    </details>
  );
}
