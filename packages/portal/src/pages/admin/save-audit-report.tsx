/** The button that saves the last audit's report, as a sealed paper. */
import type { AuditReport } from "@attestry/core/client";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { timeZone } from "../../office.ts";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { usePaperLanguage } from "../../parts/paper-language.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { useAction } from "../../use-action.ts";
import type { AdminContext } from "./admin-context.ts";

export function SaveAuditReport({
  context,
  report,
}: {
  readonly context: AdminContext;
  readonly report: AuditReport;
}): VNode {
  const words = context.words.audit;
  const paper = usePaperLanguage();
  const { busy, error, run } = useAction();
  const [isSaved, setIsSaved] = useState(false);
  const fileName = `audit-report-${formatLocalDay(Date.parse(report.endedAt) / 1000, timeZone ?? "UTC")}.pdf`;
  async function save(): Promise<void> {
    setIsSaved(false);
    const pdf = await context.access.auditReport(paper.language);
    saveFile(new Blob([pdf as BlobPart], { type: "application/pdf" }), fileName);
    setIsSaved(true);
  }
  return (
    <>
      {paper.choice}
      <Button
        variant={report.findings > 0 ? "primary" : "outline"}
        label={words.save}
        aria-disabled={busy}
        onClick={busy ? undefined : () => void run(save)}
      />
      <p role="status">
        {busy && words.saving}
        {isSaved && words.saved(fileName)}
      </p>
      {error && <FailureAlert words={context.words} error={error} />}
    </>
  );
}
