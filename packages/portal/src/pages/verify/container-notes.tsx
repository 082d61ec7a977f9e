/** What the page says of a mail or archive itself. */
import type { ContainerSignature } from "@attestry/core/container";
import type { VNode } from "preact";
import type { Language } from "../../language.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { words as en } from "../../words/en/container.ts";
import { words as es } from "../../words/es/container.ts";
import { SkippedFiles } from "./skipped-files.tsx";

export interface ContainerNotes {
  /** Set if a signature does not hold. It replaces the count of verified documents, which would reassure. */
  readonly title: string | undefined;
  /** What its signatures show. */
  readonly findings: VNode[];
  readonly skipped: VNode;
}

export function describeContainer(result: VerifyResult, language: Language): ContainerNotes {
  const { skipped = [], containerSignatures = [] } = result;
  const words = { en, es }[language];
  const fault = (["invalid", "altered", "unchecked"] as const).find((status) =>
    containerSignatures.some((signature) => signature.status === status),
  );
  return {
    title: fault && words.signatures[fault],
    findings: containerSignatures.map((signature, index) => (
      <SignatureFindings key={index} words={words} signature={signature} />
    )),
    skipped: <SkippedFiles words={words} files={skipped} />,
  };
}

function SignatureFindings({ words, signature }: { words: typeof en; signature: ContainerSignature }): VNode {
  const { container, status, signer } = signature;
  const advice = { intact: "", unchecked: words.useValidator, altered: words.askAgain, invalid: words.askAgain }[
    status
  ];
  return (
    <div class="contents__signature" data-signature={status}>
      <p>
        {container !== "" && <bdi>{container}</bdi>}
        <strong>{words.signatures[status]}.</strong> {advice}
        {(["missing", "added", "changed"] as const).flatMap((kind) =>
          signature[kind].map((path) => (
            <span key={`${kind} ${path}`} class="contents__difference">
              {words.differences[kind]} <bdi>{path}</bdi>
            </span>
          )),
        )}
      </p>
      {signer && <p>{words.signer(signer.subject, signer.certificateHash)}</p>}
    </div>
  );
}
