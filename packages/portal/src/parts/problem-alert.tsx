/** Says that the notary did not answer, or that it refused. Some reasons for refusing have a text of their own. */
import type { AttestryError } from "@attestry/core";
import type { VNode } from "preact";
import { useShell } from "../shell.ts";
import { Alert } from "./alert.tsx";
import { Time } from "./time.tsx";

/** @param lastFetchedAt if older data is still displayed: when it was received, in milliseconds of Unix time */
export function ProblemAlert({
  error,
  lastFetchedAt,
}: {
  readonly error: AttestryError;
  readonly lastFetchedAt?: number | undefined;
}): VNode {
  const { words } = useShell();
  const { unreachable, mismatch, storage, closed, rate, signedOut, refused, dataAsOf } = words.problem;
  const textsByCode: Partial<Record<AttestryError["code"], string>> = {
    UNAVAILABLE_MISMATCH: mismatch,
    UNAVAILABLE_STORAGE: storage,
    UNAVAILABLE_LOG: closed,
    POLICY_RATE: rate,
    POLICY_UNAUTHORISED: signedOut,
    POLICY_CROSS_SITE: signedOut,
  };
  const text = textsByCode[error.code] ?? (error.code.startsWith("UNAVAILABLE") ? unreachable : refused);
  return (
    <Alert tone="warning" isSlim>
      <p class="usa-alert__text">
        {text}{" "}
        {lastFetchedAt !== undefined && (
          <>
            {dataAsOf} <Time at={Math.floor(lastFetchedAt / 1000)} />.
          </>
        )}
      </p>
    </Alert>
  );
}
