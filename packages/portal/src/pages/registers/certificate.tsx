/** Buttons by which a person gets their own extract or birth certificate: one sealed PDF. */
import type { RegisterRecord } from "@attestry/core/client";
import { isCertifyStep } from "@attestry/core/register";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Failure } from "../../parts/failure.tsx";
import { fetchSession, may } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import { registersAs } from "./api.ts";
import { currentPass, signPass } from "./pass.ts";
import type { Terms } from "./terms.ts";
import { AddToWallet } from "./wallet.tsx";

export interface DocumentProps {
  readonly terms: Terms;
  readonly record: Pick<RegisterRecord, "register" | "number" | "steps">;
}

export function hasCertificate({ register, steps }: DocumentProps["record"]): boolean {
  return isCertifyStep(register, steps.at(-1)?.name ?? "");
}

/** Renders nothing unless the record's last step grants a certificate. */
export function Certificate(props: DocumentProps): VNode | null {
  if (!hasCertificate(props.record)) return null;
  return (
    <>
      <p>{props.terms.documents.ready}</p>
      <OwnDocument {...props} kind="certificate" />
    </>
  );
}

export function OwnDocument({
  terms,
  record,
  kind,
}: DocumentProps & { readonly kind: "extract" | "certificate" }): VNode {
  const { language } = useShell();
  const { busy, error, run } = useAction();
  const [address, setAddress] = useState<string>();
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (address === undefined) return;
    link.current?.focus();
    link.current?.click();
    return () => URL.revokeObjectURL(address);
  }, [address]);
  const { register, number } = record;
  const issue = (): Promise<boolean> =>
    run(async () => {
      const session = await fetchSession();
      const isStaff = kind === "certificate" && may(session, "register:read");
      if (!isStaff && currentPass() === undefined) await signPass();
      const client = registersAs(session);
      const pdf = await client[kind === "extract" ? "ownExtract" : kind](register, number, language);
      setAddress(URL.createObjectURL(new Blob([pdf as BlobPart], { type: "application/pdf" })));
    });
  const { documents: words } = terms;
  const name = `${register}-${number}`.replaceAll(/[^\p{L}\p{N}.-]+/gu, "-");
  return (
    <div class="own-document">
      {error && <Failure words={words} error={error} />}
      <div class="buttons">
        {address === undefined ? (
          <button type="button" class="usa-button" disabled={busy} onClick={issue}>
            {words[kind]}
          </button>
        ) : (
          <a class="usa-button usa-button--outline" ref={link} href={address} download={`${name}.pdf`}>
            {words.again}
          </a>
        )}
      </div>
      <p role="status">{busy ? words.busy : address !== undefined && words.done}</p>
      <AddToWallet terms={terms} record={record} />
    </div>
  );
}
