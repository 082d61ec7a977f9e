/** The issuers: enrolled keys and root certificates. */

import {
  decodeBase64Url,
  encodePemCertificates,
  keyThumbprint,
  parseCertificateFile,
  parseCoseKey,
} from "@attestry/core";
import type { EnrolledIssuer } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import {
  type EnrollmentRequest,
  enrollmentHrefOf,
  formatComparisonCode,
  parseEnrollmentHref,
} from "../../enrollment-link.ts";
import { ActionForm } from "../../parts/action-form.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Field, TextField } from "../../parts/field.tsx";
import { FileDrop } from "../../parts/file-drop.tsx";
import { KeyText } from "../../parts/labeled-rows.tsx";
import { Time } from "../../parts/time.tsx";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useReloadable } from "../../use-remote.ts";
import { CollapsibleForm, ConfirmButton, IsolatedName, SuccessNotice } from "./admin-components.tsx";
import type { AdminContext } from "./admin-context.ts";

export function Issuers({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.issuers;
  const { value: issuers, problem, reloads, reload } = useReloadable(() => context.notary.listIssuers());
  const request = context.hasPermission("issuer:manage") ? parseEnrollmentHref(location.hash) : undefined;
  const active = issuers?.filter(({ revokedAt }) => revokedAt === undefined) ?? [];
  const revoked = issuers?.filter(({ revokedAt }) => revokedAt !== undefined) ?? [];
  return (
    <>
      <p>{words.intro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      <SuccessNotice context={context} successCount={reloads} />
      {request && <EnrollmentRequestForm key={request.key} context={context} request={request} onDone={reload} />}
      {context.hasPermission("issuer:manage") && !request && (
        <CollapsibleForm key={reloads} title={words.add}>
          <EnrollForm context={context} onDone={reload} />
        </CollapsibleForm>
      )}
      {issuers && active.length === 0 && <p>{words.none}</p>}
      <IssuerList context={context} issuers={active} onChange={reload} />
      {revoked.length > 0 && (
        <details class="ended">
          <summary>{words.revokedCount(revoked.length)}</summary>
          <IssuerList context={context} issuers={revoked} onChange={reload} />
        </details>
      )}
    </>
  );
}

interface IssuerListProps {
  readonly context: AdminContext;
  readonly issuers: readonly EnrolledIssuer[];
  onChange(): void;
}

function IssuerList({ context, issuers, onChange }: IssuerListProps): VNode {
  const words = context.words.issuers;
  return (
    <ul class="listed">
      {issuers.toReversed().map(({ id, issuer, kind, isNotary, enrolledAt, revokedAt, reason }) => {
        const name = issuer ?? words.anyName;
        const isUnnamed = kind === "key" && name.endsWith(`:${id}`);
        const displayName = isUnnamed ? words.unnamed : <IsolatedName text={name} />;
        return (
          <li key={id} class="listed__one">
            <div class="listed__words">
              <h3>{isNotary === true ? words.notary : displayName}</h3>
              <p>
                {words.kinds[kind]}, {words.enrolledOn} <Time at={enrolledAt} />
                {revokedAt !== undefined && (
                  <>
                    , {words.revokedOn} <Time at={revokedAt} />
                  </>
                )}
              </p>
              {reason !== undefined && (
                <p>
                  {words.reason}: <IsolatedName text={reason} />
                </p>
              )}
              <p>
                {words.key} <KeyText text={id} />
              </p>
            </div>
            {context.hasPermission("issuer:manage") && revokedAt === undefined && isNotary !== true && (
              <ConfirmButton
                words={context.words}
                id={`revoke-${id}`}
                label={words.revoke}
                targetName={name}
                title={words.revokeTitle}
                text={words.revokeText}
                prompt={{ label: words.reason, hint: words.reasonHint }}
                onConfirm={(revocationReason) => context.notary.revokeIssuer(id, revocationReason)}
                onDone={onChange}
              />
            )}
          </li>
        );
      })}
    </ul>
  );
}

const toIssuerField = (input: string) => (input.trim() === "" ? {} : { issuer: input.trim() });

interface EnrollmentRequestFormProps {
  readonly context: AdminContext;
  readonly request: EnrollmentRequest;
  onDone(): void;
}

/** Confirms the enrollment request in a clerk's link. */
function EnrollmentRequestForm({ context, request, onDone }: EnrollmentRequestFormProps): VNode {
  const words = context.words.issuers;
  const draft = useDraft(`enrollment of ${request.key}`);
  const [name, setName] = useDraftState(draft, "name", request.from);
  const credential = parseCredential(enrollmentHrefOf(request));
  if (credential === undefined || !("key" in credential)) return <p role="alert">{words.request.broken}</p>;
  const enroll = async (): Promise<void> => {
    await context.notary.addIssuer({ ...credential, ...toIssuerField(name) });
    history.replaceState(null, "", location.pathname + location.search);
  };
  return (
    <ActionForm draft={draft} class="ask" words={context.words} label={words.submit} action={enroll} onDone={onDone}>
      <p class="ask__title">
        {words.request.heading} <IsolatedName text={request.from} />
      </p>
      <p>{words.request.compare(formatComparisonCode(keyThumbprint(credential.key)))}</p>
      <TextField id="issuer-name" label={words.name} hint={words.request.nameHint} value={name} onInput={setName} />
    </ActionForm>
  );
}

function EnrollForm({ context, onDone }: { readonly context: AdminContext; onDone(): void }): VNode {
  const words = context.words.issuers;
  const [credentialText, setCredentialText] = useState("");
  const draft = useDraft("issuer");
  const [name, setName] = useDraftState(draft, "name", "");
  const [isInvalid, setInvalid] = useState(false);
  const credential = parseCredential(credentialText);
  const validate = (): boolean => {
    setInvalid(credential === undefined);
    return credential !== undefined;
  };
  const enroll = async () => credential && context.notary.addIssuer({ ...credential, ...toIssuerField(name) });
  const acceptFiles = async ([file]: readonly File[]): Promise<void> => {
    const pem = file && (await readRootCertificate(file));
    setInvalid(pem === undefined);
    setCredentialText(pem ?? "");
  };
  return (
    <ActionForm
      draft={draft}
      words={context.words}
      label={words.submit}
      validate={validate}
      action={enroll}
      onDone={onDone}
    >
      <Field
        id="issuer-what"
        label={words.credential}
        hint={words.credentialHint}
        error={isInvalid ? words.credentialInvalid : undefined}
      >
        {(controlProps) => (
          <textarea
            {...controlProps}
            class="usa-textarea"
            rows={4}
            value={credentialText}
            spellcheck={false}
            autocomplete="off"
            onInput={(event) => setCredentialText(event.currentTarget.value)}
          />
        )}
      </Field>
      <FileDrop label={words.drop} action={words.choose} compact onFiles={acceptFiles} />
      <TextField id="issuer-name" label={words.name} hint={words.nameHint} value={name} onInput={setName} />
    </ActionForm>
  );
}

/** The certificates of a file as Windows or OpenSSL export it, as PEM; undefined for any other file. */
async function readRootCertificate(file: File): Promise<string | undefined> {
  try {
    return encodePemCertificates(parseCertificateFile(new Uint8Array(await file.slice(0, 1024 * 1024).arrayBuffer())));
  } catch {
    return undefined; // harmless: reported
  }
}

/** A COSE_Key, the link of the page `notarize` with one, or a certificate; undefined when it is neither. */
function parseCredential(
  text: string,
):
  | { readonly key: ReturnType<typeof parseCoseKey>; readonly holder?: string }
  | { readonly certificateRoot: string }
  | undefined {
  const request = parseEnrollmentHref(text);
  const trimmed = (request?.key ?? text).trim();
  if (trimmed.startsWith("-----BEGIN CERTIFICATE-----")) return { certificateRoot: trimmed };
  return ifValid(() => ({
    key: parseCoseKey(decodeBase64Url(trimmed.replaceAll(/\s/g, ""))),
    ...(request?.from && { holder: request.from }),
  }));
}
