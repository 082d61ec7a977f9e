/** Enrollment of a new key: shows a link for an administrator, or a form if the user is one. */
import { encodeBase64Url, encodeCoseKey, thumbprintUri } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { enrollmentHrefOf, formatComparisonCode } from "../../enrollment-link.ts";
import { serverUrl } from "../../mirror.ts";
import { ActionForm } from "../../parts/action-form.tsx";
import { Button } from "../../parts/button.tsx";
import { TextField } from "../../parts/field.tsx";
import { KeyText, LabeledRows } from "../../parts/labeled-rows.tsx";
import { Panel } from "../../parts/panel.tsx";
import { ShareLink } from "../../parts/share-link.tsx";
import { fetchAs, type Session } from "../../session.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import type { DeviceKey } from "./device-key.ts";
import type { NotarizeWords } from "./notarize-words.ts";

export interface EnrollmentProps {
  readonly words: NotarizeWords["enrolment"];
  readonly session: Session;
  readonly ownKey: DeviceKey;
  /** Called when the key may have been enrolled. */
  onChange(): void;
}

export function Enrollment({ words, session, ownKey, onChange }: EnrollmentProps): VNode {
  const encodedKey = encodeBase64Url(encodeCoseKey(ownKey.publicKey));
  const mayEnroll = session.permissions.includes("issuer:manage");
  return (
    <section aria-labelledby="enrolment">
      <h2 id="enrolment">{words.heading}</h2>
      <p>{words.text}</p>
      {mayEnroll ? (
        <EnrollForm words={words} session={session} ownKey={ownKey} onDone={onChange} />
      ) : (
        <EnrollmentLink words={words} session={session} ownKey={ownKey} encodedKey={encodedKey} onChange={onChange} />
      )}
      <Panel title={words.details} className="own-key">
        <LabeledRows
          rows={[
            { label: words.key, value: <KeyText text={thumbprintUri(ownKey.thumbprint)} /> },
            { label: words.command, value: <KeyText text={`attestry issuer add --key ${encodedKey}`} /> },
          ]}
        />
      </Panel>
    </section>
  );
}

/** For clerks who cannot enroll the key themselves. */
function EnrollmentLink({
  words,
  session,
  ownKey,
  encodedKey,
  onChange,
}: EnrollmentProps & { readonly encodedKey: string }): VNode {
  return (
    <>
      <p>
        {words.waiting} {words.sendToAdministrator(formatComparisonCode(ownKey.thumbprint))}
      </p>
      <ShareLink
        words={words.share}
        href={enrollmentHrefOf({ key: encodedKey, from: session.name ?? "" })}
        copyLabel={words.copy}
        isAddressCollapsed
      />
      <Button variant="primary" label={words.checkAgain} onClick={onChange} />
    </>
  );
}

interface EnrollFormProps {
  readonly words: NotarizeWords["enrolment"];
  readonly session: Session;
  readonly ownKey: DeviceKey;
  onDone(): void;
}

function EnrollForm({ words, session, ownKey, onDone }: EnrollFormProps): VNode {
  const holder = session.party === undefined ? undefined : session.name; // only staff with a passkey can leave
  const draft = useDraft("enrollment");
  const [name, setName] = useDraftState(draft, "name", holder ?? "");
  const enroll = (): Promise<unknown> => {
    const notary = createNotaryClient({ url: serverUrl, fetch: fetchAs(session) });
    const names = { ...(name.trim() !== "" && { issuer: name.trim() }), ...(holder && { holder }) };
    return notary.addIssuer({ key: ownKey.publicKey, ...names });
  };
  return (
    <ActionForm draft={draft} class="enrol" words={words} label={words.enroll} action={enroll} onDone={onDone}>
      <TextField
        id="issuer-name"
        autocomplete="name"
        label={words.name}
        hint={words.nameHint}
        value={name}
        onInput={setName}
      />
    </ActionForm>
  );
}
