/** Says what the public gets of a register. */
import type { Publication } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import type { publication } from "../../words/en/register-publication.ts";

interface PublicationLineProps {
  readonly words: typeof publication;
  readonly when: "now" | "afterApproval";
  readonly shows: Publication;
}

export function PublicationLine({ words, when, shows }: PublicationLineProps): VNode {
  return (
    <p>
      {words[when]} <strong>{words.names[shows]}.</strong> {words.texts[shows]}
    </p>
  );
}
