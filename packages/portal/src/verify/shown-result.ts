/** A result as a page shows it at this moment. */
import { useMemo } from "preact/hooks";
import { useShell } from "../shell.ts";
import { standingNow } from "../use-ask-again.ts";
import type { VerifyResult } from "./verify-messages.ts";

/** The result with its names in the page's language, and with the standing that its age allows. */
export function useShownResult(result: VerifyResult | undefined, isOld: boolean): VerifyResult | undefined {
  const { language } = useShell();
  return useMemo(
    () =>
      result && {
        ...result,
        ...(language === "es" && result.inSpanish),
        standing: standingNow(result.standing, isOld),
      },
    [result, isOld, language],
  );
}
