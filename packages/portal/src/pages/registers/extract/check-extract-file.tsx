/** Checks whether a file is the extract that the notary issued, by a fingerprint computed on this device. */
import { isAttestryError } from "@attestry/core";
import type { ExtractStatus } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { hashDroppedFile } from "../../../parts/hash-dropped-file.ts";
import { Time } from "../../../parts/time.tsx";
import { VerdictBanner, type VerdictWords } from "../../../parts/verdict-banner.tsx";
import { extractOf } from "../../../parts/verdict-box.ts";
import { useShell } from "../../../shell.ts";
import { loadTrustInput } from "../../../verify/trust-store.ts";
import { requestVerification } from "../../../verify/verifier.ts";
import type { VerifyResult } from "../../../verify/verify-messages.ts";
import type { words as en } from "../../../words/en/register-extract.ts";
import { registers } from "../register-client.ts";

export interface CheckExtractFileProps {
  readonly words: (typeof en)["paper"];
  readonly verdicts: VerdictWords;
  /** The extract that the page is about. */
  readonly extract: ExtractName;
}

type ExtractName = Required<Pick<ExtractStatus, "register" | "number" | "version">>;

/**
 * The server does not name the record of a hidden extract, but the file's own proof does.
 * @param version for a certificate, whose proof names none
 */
function nameByProof({ report }: VerifyResult, version: number): ExtractName {
  const [, register = "", number = ""] = /^register:([^/]+)\/(.+)$/s.exec(report?.statement?.subject ?? "") ?? [];
  return { register, number, version: Number(extractOf(report)?.[1] ?? version) };
}

export function CheckExtractFile({ words, verdicts, extract }: CheckExtractFileProps): VNode {
  const { mismatch } = useShell().words.problem;
  const [message, setMessage] = useState<string>();
  const [matchedExtract, setMatchedExtract] = useState<ExtractStatus & ExtractName>();
  const [verifyResult, setVerifyResult] = useState<VerifyResult>();
  const compare = async (files: readonly File[]): Promise<void> => {
    setMatchedExtract(undefined);
    setVerifyResult(undefined);
    const hash = await hashDroppedFile(files, words, setMessage);
    const [file] = files;
    if (hash === undefined || file === undefined) return;
    try {
      const status = await registers.extractStatus(hash);
      const result = await requestVerification({ notary: location.origin, trust: loadTrustInput(), hash, file });
      if (result.standing.state !== "in_force") setVerifyResult(result);
      if (["verified", "superseded", "revoked"].includes(result.verdict))
        setMatchedExtract({ ...nameByProof(result, extract.version), ...status });
    } catch (error) {
      const code = isAttestryError(error) ? error.code : undefined;
      if (code === "NOT_FOUND") setMessage(words.unknown);
      else setMessage(code === "UNAVAILABLE_MISMATCH" ? mismatch : words.unreachable);
    }
  };
  const isOtherExtract =
    matchedExtract !== undefined &&
    (matchedExtract.register !== extract.register ||
      matchedExtract.number !== extract.number ||
      matchedExtract.version !== extract.version);
  const matchTone = verifyResult === undefined ? "good" : "warn";
  return (
    <>
      <FileDrop label={words.drop} action={words.choose} hint={words.hint} compact onFiles={compare} />
      <p
        role="status"
        class={matchedExtract === undefined ? undefined : `mark mark--${isOtherExtract ? "bad" : matchTone}`}
      >
        {message}
        {matchedExtract && (
          <>
            {isOtherExtract ? words.otherExtract(matchedExtract.number, matchedExtract.version) : words.genuine}{" "}
            <Time at={matchedExtract.issuedAt} />
          </>
        )}
      </p>
      {verifyResult && <VerdictBanner words={verdicts} result={verifyResult} />}
    </>
  );
}
