/** Says that the notary did not answer, or why it refused: with the portal's own text if there is one. */
import type { AttestryError } from "@attestry/core";
import type { VNode } from "preact";
import { useShell } from "../shell.ts";
import { Time } from "./time.tsx";

/** @param since milliseconds of Unix time of the data that is still displayed, if any */
export function Problem({
  error,
  since,
}: {
  readonly error: AttestryError;
  readonly since?: number | undefined;
}): VNode {
  const { words } = useShell();
  const { unreachable, mismatch, rate, refused, shown } = words.problem;
  const byCode: Partial<Record<AttestryError["code"], string>> = { UNAVAILABLE_MISMATCH: mismatch, POLICY_RATE: rate };
  const text = byCode[error.code] ?? (error.code.startsWith("UNAVAILABLE") ? unreachable : refused);
  return (
    <div class="usa-alert usa-alert--warning usa-alert--slim" role="alert">
      <div class="usa-alert__body">
        <p class="usa-alert__text">
          {text}{" "}
          {since !== undefined && (
            <>
              {shown} <Time at={Math.floor(since / 1000)} />.
            </>
          )}
        </p>
      </div>
    </div>
  );
}
