/** For a visitor without a trust file, checks the outside signatures that the office names. The verdict does not wait. */
import { isMirror, serverUrl } from "../mirror.ts";
import { useShell } from "../shell.ts";
import { useRemote } from "../use-remote.ts";
import { requestNamedSigners } from "../verify/verifier.ts";
import type { NamedSigners, NamedSignersInput } from "../verify/verify-messages.ts";
import { type BoxSubject, type NamedSignersState, vouchedReportOf } from "./verdict-box.ts";

export function useNamedSigners(result: BoxSubject): NamedSignersState {
  const { language } = useShell();
  const report = vouchedReportOf(result);
  // An office that has lost entries cannot say whether a paper still holds, but its outside times are as good as ever.
  const hasAnswered = (result.contact === "reached" || result.contact === "behind") && result.warnings?.length === 0;
  const asksOffice = report !== undefined && result.basis !== "trust_file" && hasAnswered && !isMirror;
  const proof = asksOffice ? (result.proof ?? result.sourceProof) : undefined;
  const { value, problem } = useRemote(
    async () => proof && requestOnce({ notary: serverUrl, proof, language }),
    JSON.stringify([language, report?.entry?.origin, report?.entry?.index, asksOffice]),
  );
  return value ?? (proof === undefined || problem !== undefined ? "unchecked" : "checking");
}

let lastRequest: (NamedSignersInput & { readonly answer: Promise<NamedSigners> }) | undefined;

/** The box and Details share one answer. */
function requestOnce(input: NamedSignersInput): Promise<NamedSigners> {
  if (lastRequest?.proof !== input.proof || lastRequest.language !== input.language)
    lastRequest = { ...input, answer: requestNamedSigners(input) };
  return lastRequest.answer;
}
