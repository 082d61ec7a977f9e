/** `judgePaper()`: a short form of `judgeContent` for the facts in an extract's QR code. */
import type { PaperFacts } from "../register/paper-facts.ts";
import { type ConnectResult, reachNotary } from "./check-notary.ts";
import { judgeContent } from "./judge/judge-content.ts";
import type { JudgeContext, PaperAddress } from "./judge/judge-types.ts";

export interface PaperQuestion extends PaperAddress {
  /** The notary's address. */
  readonly url: string;
}

/**
 * - `issued`: the log has an extract with exactly these facts, and the register signed them
 * - `not_issued`: the facts are damaged, changed or invented, or belong to another record or version
 * - `unknown`: the notary cannot be reached or may lack entries, or its proof or signer is not trusted
 */
export type PaperAnswer =
  { readonly outcome: "issued"; readonly facts: PaperFacts } | { readonly outcome: "not_issued" | "unknown" };

/** Says whether the notary issued an extract with these facts. `judgeContent` also says whether it is still current. */
export async function judgePaper(
  { url, ...paper }: PaperQuestion,
  context: Pick<JudgeContext, "pins" | "trust">,
): Promise<PaperAnswer> {
  let connection: Promise<ConnectResult> | undefined;
  const reach = (): Promise<ConnectResult> => (connection ??= reachNotary({ url }));
  const result = await judgeContent({ paper }, { ...context, reach, isNotaryNamed: true });
  if (result.paper !== undefined && result.verdict !== "issuer_revoked")
    return { outcome: "issued", facts: result.paper };
  return { outcome: ["invalid", "altered", "not_found"].includes(result.verdict) ? "not_issued" : "unknown" };
}
