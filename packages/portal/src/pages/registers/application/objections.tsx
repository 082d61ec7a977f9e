/** Open objections to an application. A registrar can dismiss one as unfounded or resolved. */
import type { ApplicationState } from "@attestry/core/client";
import type { VNode } from "preact";
import { Failure } from "../../../parts/failure.tsx";
import { Time } from "../../../parts/time.tsx";
import { may, type Session } from "../../../session.ts";
import { useAction } from "../../../use-action.ts";
import { registersAs } from "../api.ts";
import type { ApplicationWords, DisplayContext } from "../context.ts";
import { Who } from "../who.tsx";
import { ReasonForm } from "./reason-form.tsx";

export interface ObjectionsProps extends DisplayContext {
  readonly words: ApplicationWords;
  readonly register: string;
  readonly application: ApplicationState;
  readonly session: Session | undefined;
  onDone(): Promise<void>;
}

/** False for a key of all zeros, which the notary sends when it hides an objector's key from the reader. */
const isNamed = (party: string): boolean => /[^0]/.test(party);

export function Objections({
  words,
  register,
  application,
  session,
  onDone,
  ...telling
}: ObjectionsProps): VNode | null {
  const { busy, error, run } = useAction();
  const { objections = [] } = application;
  if (objections.length === 0) return null;
  const { objected } = words;
  return (
    <section aria-labelledby="objections">
      <h2 id="objections">{objected.heading}</h2>
      {error && <Failure words={words} error={error} />}
      <ul class="changes">
        {objections.map(({ party, reason, lodgedAt }, at) => (
          <li key={`${party} ${at}`} class="changes__one">
            <strong>
              <bdi>{reason === "" ? objected.closed : reason}</bdi>
            </strong>
            <br />
            {isNamed(party) && (
              <>
                <Who {...telling} party={party} />,{" "}
              </>
            )}
            <Time at={lodgedAt} day />
            {session !== undefined && may(session, "register:decide") && (
              <details>
                <summary>{objected.setAside}</summary>
                <ReasonForm
                  id={`aside-${party.slice(0, 8)}`}
                  words={words.reason}
                  go={objected.setAside}
                  busy={busy}
                  onReason={(why) =>
                    run(async () => {
                      await registersAs(session).setAside(register, application.application, party, why);
                      await onDone();
                    })
                  }
                />
              </details>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
