/** A step's supporting documents. The page has only their fingerprints; users with a copy can compare it here. */
import type { Hash as Digest } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { Hash } from "../../../parts/hash.tsx";
import { hashDropped } from "../../../parts/hash-dropped.ts";
import type { ApplicationWords } from "../context.ts";

export interface DocumentsProps {
  readonly words: ApplicationWords["documents"];
  readonly hashes: readonly Digest[];
}

export function Documents({ words, hashes }: DocumentsProps): VNode | null {
  const [told, setTold] = useState<string>();
  const [found, setFound] = useState<Digest>();
  if (hashes.length === 0) return null;
  const compare = async (files: readonly File[]): Promise<void> => {
    setFound(undefined);
    const hash = await hashDropped(files, words, setTold);
    if (hash === undefined) return;
    setFound(hash);
    setTold(hashes.includes(hash) ? words.same : words.other);
  };
  const isSame = found !== undefined && hashes.includes(found);
  return (
    <section aria-labelledby="documents">
      <h2 id="documents">{words.heading(hashes.length)}</h2>
      <FileDrop label={words.compare} action={words.choose} hint={words.hint} compact onFiles={compare} />
      <p role="status" class={found === undefined ? undefined : `mark mark--${isSame ? "good" : "bad"}`}>
        {told}
      </p>
      <details class="registers__small">
        <summary>{words.fingerprints}</summary>
        {hashes.map((hash) => (
          <p key={hash}>
            <Hash hex={hash} />
          </p>
        ))}
      </details>
    </section>
  );
}
