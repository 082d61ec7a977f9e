/** Issues a certified extract, and offers it for download. The proof file is optional. */
import type { RegisterRecord } from "@attestry/core/client";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { usePaperLanguage } from "../../../parts/paper-language.tsx";
import type { Session } from "../../../session.ts";
import { useAction } from "../../../use-action.ts";
import type { RegisterWords } from "../display-context.ts";
import { createRegistersClient } from "../register-client.ts";

export interface IssueExtractProps {
  readonly words: RegisterWords;
  readonly record: RegisterRecord;
  readonly session: Session;
}

export function IssueExtract({ words, record: { register, number, steps }, session }: IssueExtractProps): VNode {
  const paper = usePaperLanguage();
  const { busy, error, run } = useAction();
  const [issuedUrls, setIssuedUrls] = useState<{ readonly pdf: string; readonly proof: string }>();
  useEffect(() => () => Object.values(issuedUrls ?? {}).forEach(URL.revokeObjectURL), [issuedUrls]);
  useEffect(() => setIssuedUrls(undefined), [paper.language]);
  const issue = (): Promise<boolean> =>
    run(async () => {
      const { pdf, proof } = await createRegistersClient(session).extract(register, number, paper.language);
      const toObjectUrl = (bytes: Uint8Array, type: string): string =>
        URL.createObjectURL(new Blob([bytes as BlobPart], { type }));
      setIssuedUrls({ pdf: toObjectUrl(pdf, "application/pdf"), proof: toObjectUrl(proof, "application/cose") });
    });
  const { extract } = words;
  // Staff see every step by its name, unless it is sealed.
  const hasSealedStep = steps.some((step) => step.name === "change");
  const name = `${register}-${number}`.replaceAll(/[^\p{L}\p{N}.-]+/gu, "-");
  return (
    <>
      {error && (
        <FailureAlert words={hasSealedStep ? { errors: { POLICY_FORBIDDEN: extract.sealed } } : words} error={error} />
      )}
      {paper.choice}
      <div class="buttons">
        {issuedUrls === undefined ? (
          <Button label={extract.issue} disabled={busy} onClick={issue} />
        ) : (
          <>
            <a class="usa-button" href={issuedUrls.pdf} download={`${name}.pdf`}>
              {extract.pdf}
            </a>
            <a class="usa-button usa-button--outline" href={issuedUrls.proof} download={`${name}.pdf.proof`}>
              {extract.proof}
            </a>
          </>
        )}
      </div>
      <p role="status">{busy ? extract.busy : issuedUrls && extract.done}</p>
    </>
  );
}
