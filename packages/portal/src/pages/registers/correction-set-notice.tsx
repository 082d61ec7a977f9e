/** Says how many corrections of a whole import await approval, and leads to the first. */

import type { FiledCorrections } from "@attestry/core/client";
import type { VNode } from "preact";
import type { words as en } from "../../words/en/register-correction-set.ts";
import { Notice } from "./notice.tsx";
import { applicationHref } from "./register-hrefs.ts";

interface CorrectionSetNoticeProps {
  readonly words: typeof en;
  readonly register: string;
  readonly corrections: FiledCorrections;
}

export function CorrectionSetNotice({ words, register, corrections }: CorrectionSetNoticeProps): VNode | null {
  const { filed, pending, set } = corrections;
  if (set === undefined) return null;

  return (
    <Notice tone="open" heading={words.awaiting(filed + pending)}>
      <p>
        {words.approvers} <a href={applicationHref(register, set)}>{words.openSet}</a>
      </p>
    </Notice>
  );
}
