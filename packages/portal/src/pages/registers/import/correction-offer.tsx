/** Offers to correct the records of an earlier import, so that they match the table. */

import type { VNode } from "preact";
import { ReasonForm } from "../application/reason-form.tsx";
import type { ImportWords } from "../display-context.ts";
import type { ImportReport } from "./worker.ts";

interface CorrectionOfferProps {
  readonly words: ImportWords;
  readonly report: ImportReport;
  readonly isDisabled: boolean;
  onCorrect(reason: string): void;
}

export function CorrectionOffer({ words, report, isDisabled, onCorrect }: CorrectionOfferProps): VNode | null {
  const { correct, set } = words;
  const count = report.corrections?.filed ?? 0;
  if (count === 0) return null;

  return (
    <section aria-labelledby="correct">
      <h2 id="correct">{correct.heading}</h2>
      <p>
        {correct.text(count)} {set.approvers} {report.imported > 0 && correct.alsoImports(report.imported)}
      </p>
      <p>{correct.otherRecords}</p>
      <ReasonForm
        id="correction-reason"
        words={set.reason}
        submitLabel={correct.submit(count)}
        busy={isDisabled}
        onReason={async (reason) => {
          onCorrect(reason);
          return true;
        }}
      />
    </section>
  );
}
