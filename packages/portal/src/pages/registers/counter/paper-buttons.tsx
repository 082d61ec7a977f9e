/** Buttons that fetch an instrument's papers and save them. */

import type { CounterClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { usePaperLanguage } from "../../../parts/paper-language.tsx";
import { saveFile } from "../../../parts/save-file.ts";
import { useAction } from "../../../use-action.ts";
import type { CounterContext, CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";

export type Paper = Parameters<CounterClient["paper"]>[1] | "notice";

interface PaperButtonsProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly number: string;
  readonly kinds: readonly Paper[];
}

export function PaperButtons({ words, context, number, kinds }: PaperButtonsProps): VNode {
  const paper = usePaperLanguage();
  const { busy, error, run } = useAction();
  async function save(kind: Paper): Promise<void> {
    const pdf = await context.client.paper(number, kind === "notice" ? "receipt" : kind, paper.language);
    saveFile(new Blob([pdf as BlobPart], { type: "application/pdf" }), `${number.replaceAll("/", "-")}-${kind}.pdf`);
  }
  return (
    <>
      <div class="buttons">
        {kinds.map((kind, index) => (
          <Button
            key={kind}
            variant={index > 0 ? "outline" : "primary"}
            onClick={() => void run(() => save(kind))}
            label={words.papers[kind]}
          />
        ))}
      </div>
      {kinds.some((kind) => kind !== "stamped-copy") && paper.choice}
      <p role="status">{busy && words.generatingPdf}</p>
      <CounterError words={words} error={error} />
    </>
  );
}
