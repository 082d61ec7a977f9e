/** Under Details: what a good verdict does not show, what it rests on, and what each outside signature means. */
import type { VNode } from "preact";
import { useRemote } from "../use-remote.ts";
import type { VerifyResult } from "../verify/verify-messages.ts";
import { vouchedReportOf } from "./verdict-box.ts";

/** Loaded after the verdict, which does not wait for it. */
export function VerdictExplanation({ result }: { readonly result: VerifyResult }): VNode | undefined {
  const report = vouchedReportOf(result);
  const { value: code } = useRemote(async () => report && import("./outside-confirmations.tsx"), String(!report));
  return report && code && <code.OutsideConfirmations report={report} result={result} />;
}
