/**
 * "My records": the records in which a person's passkey has a right, the applications that await their approval, and
 * alerts by mail.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { staffedRegisters } from "../../../office.ts";
import type { PageProps } from "../../../page-props.ts";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { canSignAt, readOwnPasskeys } from "../../../passkeys.ts";
import { useAction } from "../../../use-action.ts";
import { useOfferedSteps } from "../../../use-profiles.ts";
import { useRemote } from "../../../use-remote.ts";
import type { ApplicationWords } from "../display-context.ts";
import { NewPasskey } from "../new-passkey.tsx";
import { clearPass, readCurrentPass, signPass } from "../pass.ts";
import { listInAllRegisters, PendingApplications } from "../pending-applications.tsx";
import { readKnownSession } from "../recognition.ts";
import { findPasskeyOrigin, registers } from "../register-client.ts";
import { getCopyHref, passkeyHref } from "../register-hrefs.ts";
import { WrongOriginNotice } from "../wrong-origin-notice.tsx";
import { OwnAlerts } from "./own-alerts.tsx";
import { OwnApplications } from "./own-applications.tsx";
import { OwnRecords } from "./own-records.tsx";
import "../../../style/registers.scss";

export function Page({ words }: PageProps<ApplicationWords>): VNode {
  const { terms } = words;
  const labels = words.myRecords;
  const offeredSteps = useOfferedSteps(staffedRegisters);
  const [passkeys, setPasskeys] = useState(readOwnPasskeys);
  const [pass, setPass] = useState(readCurrentPass);
  const { value: signingOrigin, problem } = useRemote(findPasskeyOrigin, "signing");
  const sessionParty = useRemote(readKnownSession, "session").value?.party;
  // A pass counts in place of the session, since the user's own rights may lie with another passkey.
  const keyProof = pass ?? sessionParty;
  const shownPasskeys =
    pass === undefined && sessionParty !== undefined ? [{ party: sessionParty, name: "" }] : passkeys;
  const showLabel = sessionParty === undefined ? terms.identify.showPasskey : labels.showOther;
  const { busy, error, run } = useAction();
  const togglePass = (): Promise<boolean> =>
    run(async () => {
      if (pass === undefined) await signPass();
      else clearPass();
      setPass(readCurrentPass());
    });
  return (
    <div class="registers">
      <h1>{labels.title}</h1>
      <p class="intro">{labels.intro}</p>
      {problem && <ProblemAlert error={problem} />}
      {signingOrigin && passkeys.length === 0 && (
        <>
          <NewPasskey
            terms={terms}
            passkeyOrigin={signingOrigin.passkeyOrigin}
            onPasskey={() => setPasskeys(readOwnPasskeys())}
          />
          <p>{labels.lostPasskey}</p>
        </>
      )}
      {shownPasskeys.length > 0 && keyProof !== undefined && (
        <>
          <PendingApplications key={`pending ${keyProof}`} words={words} passkeys={shownPasskeys} />
          <OwnOverview key={keyProof} words={words} />
          {signingOrigin?.register && (
            <OwnAlerts key={`alerts ${keyProof}`} words={terms.mail} register={signingOrigin.register} />
          )}
        </>
      )}
      {error && <FailureAlert words={terms.passkey} error={error} />}
      {signingOrigin && passkeys.length > 0 && !canSignAt(signingOrigin.passkeyOrigin) && (
        <WrongOriginNotice words={terms.elsewhere} passkeyOrigin={signingOrigin.passkeyOrigin} />
      )}
      {signingOrigin && passkeys.length > 0 && canSignAt(signingOrigin.passkeyOrigin) && (
        <div class="buttons">
          <Button
            variant={keyProof ? "outline" : "big"}
            disabled={busy}
            onClick={togglePass}
            label={pass ? labels.hide : showLabel}
          />
        </div>
      )}
      <ul>
        <li>
          <a href={getCopyHref()}>{labels.getCopy}</a>
        </li>
        {offeredSteps.map(({ href, label }) => (
          <li key={href}>
            <a href={href}>{label}</a>
          </li>
        ))}
        <li>
          <a href={passkeyHref}>{words.ownPasskey.title}</a>
        </li>
      </ul>
    </div>
  );
}

function OwnOverview({ words }: { readonly words: ApplicationWords }): VNode {
  const [isPartial, setPartial] = useState(false);
  const { value: recordsByRegister, problem } = useRemote(
    async () => {
      const lookups = (await registers.registers()).map(async (register) => ({
        register,
        ...(await registers.ownRecords(register.name)),
      }));
      const results = await Promise.all(lookups);
      setPartial(results.some(({ incomplete }) => incomplete));
      return results;
    },
    "own",
    isPartial ? 5000 : undefined,
  );
  const pendingApplications = useRemote(() => listInAllRegisters({ own: true }), "pending");
  const hasNothing =
    pendingApplications.value?.length === 0 && recordsByRegister?.every(({ records }) => records.length === 0);
  // The applications on one's own records are shown with those records.
  const otherApplications = pendingApplications.value?.filter((summary) =>
    recordsByRegister?.every(
      ({ register, records }) =>
        register.name !== summary.register || records.every(({ number }) => number !== summary.record),
    ),
  );
  return (
    <>
      {problem && <ProblemAlert error={problem} />}
      {pendingApplications.problem && !problem && <ProblemAlert error={pendingApplications.problem} />}
      <p role="status">
        {!recordsByRegister && !problem && words.loading}
        {isPartial ? words.myRecords.partial : hasNothing && words.myRecords.none}
      </p>
      {otherApplications !== undefined && otherApplications.length > 0 && (
        <OwnApplications words={words} applications={otherApplications} />
      )}
      {recordsByRegister?.map(
        (group) => group.records.length > 0 && <OwnRecords key={group.register.name} words={words} {...group} />,
      )}
    </>
  );
}
