/** Buttons by which a person gets their own extract or certificate: one sealed PDF. */
import type { RegisterRecord } from "@attestry/core/client";
import { certificateKindsOf, legalForceOf } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { usePaperLanguage } from "../../parts/paper-language.tsx";
import { fetchSession, hasPermissionIn } from "../../session.ts";
import { useAction } from "../../use-action.ts";
import { useRemote } from "../../use-remote.ts";
import { readCurrentPass, signPass } from "./pass.ts";
import { createRegistersClient, fetchRules } from "./register-client.ts";
import { localizeText, type Terms } from "./terms.ts";
import { AddToWallet } from "./wallet.tsx";

export interface DocumentProps {
  readonly terms: Terms;
  readonly record: Pick<RegisterRecord, "register" | "number" | "steps" | "state">;
}

/** The kinds of certificate that can be had now: those of the record's last step, and those that need no step. */
export function listReadyCertificates(rules: Rules, { steps, state }: DocumentProps["record"]): string[] {
  const alwaysAvailable = Object.entries(rules.certificates).filter(
    ([, certificate]) => certificate.steps.length === 0,
  );
  const kinds = legalForceOf(rules, state) === "full" ? alwaysAvailable.map(([kind]) => kind) : [];
  return [...certificateKindsOf(rules, steps.at(-1)?.name ?? ""), ...kinds];
}

/** A button for each certificate that is ready. */
export function CertificateButtons(props: DocumentProps): VNode | null {
  const { register } = props.record;
  const { value: rules } = useRemote(() => fetchRules(register), register);
  const { value: session } = useRemote(fetchSession, "session");
  if (rules === undefined) return null;
  const isStaff = session !== undefined && hasPermissionIn(session, register, "register:read");
  const kinds = listReadyCertificates(rules, props.record).filter(
    (kind) => isStaff || rules.certificates[kind]?.for !== "staff",
  );
  return (
    <>
      {kinds.some((kind) => rules.certificates[kind]?.steps.length) && <p>{props.terms.documents.ready}</p>}
      {kinds.map((kind, index) => (
        <DocumentDownload
          key={kind}
          {...props}
          kind={kind}
          isPublic={rules.certificates[kind]?.for === "anybody"}
          hasWallet={index === 0}
        />
      ))}
    </>
  );
}

interface DocumentDownloadProps extends DocumentProps {
  /** The kind of certificate; undefined for an extract. */
  readonly kind?: string;
  /** Whether anybody gets it, without a pass. */
  readonly isPublic?: boolean;
  readonly hasWallet?: boolean;
}

export function DocumentDownload({
  terms,
  record,
  kind,
  isPublic = false,
  hasWallet = true,
}: DocumentDownloadProps): VNode {
  const paper = usePaperLanguage();
  const { busy, error, run } = useAction();
  const [objectUrl, setObjectUrl] = useState<string>();
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (objectUrl === undefined) return;
    link.current?.focus();
    link.current?.click();
    return () => URL.revokeObjectURL(objectUrl);
  }, [objectUrl]);
  useEffect(() => setObjectUrl(undefined), [paper.language]);
  const { register, number } = record;
  const issue = (): Promise<boolean> =>
    run(async () => {
      const session = await fetchSession();
      const isStaff = kind !== undefined && hasPermissionIn(session, register, "register:read");
      if (!isStaff && !isPublic && readCurrentPass() === undefined) await signPass();
      const client = createRegistersClient(session);
      const pdf = await client[kind === undefined ? "ownExtract" : "certificate"](
        register,
        number,
        paper.language,
        kind,
      );
      setObjectUrl(URL.createObjectURL(new Blob([pdf as BlobPart], { type: "application/pdf" })));
    });
  const { documents: words } = terms;
  const name = `${register}-${number}`.replaceAll(/[^\p{L}\p{N}.-]+/gu, "-");
  return (
    <div class="own-document">
      {error && <FailureAlert words={words} error={error} />}
      {paper.choice}
      <div class="buttons">
        {objectUrl === undefined ? (
          <Button
            variant="primary"
            label={
              kind === undefined
                ? words.extract
                : words.certificate(localizeText(terms.profile?.certificates[kind]?.title))
            }
            disabled={busy}
            onClick={issue}
          />
        ) : (
          <a class="usa-button usa-button--outline" ref={link} href={objectUrl} download={`${name}.pdf`}>
            {words.saveAgain}
          </a>
        )}
      </div>
      <p role="status">{busy ? words.busy : objectUrl !== undefined && words.done}</p>
      {hasWallet && (!isPublic || readCurrentPass() !== undefined) && <AddToWallet terms={terms} record={record} />}
    </div>
  );
}
