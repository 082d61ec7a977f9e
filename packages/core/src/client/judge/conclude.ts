/** Turns the claims on some content into its verdict, its standing, and whether one may rely on it. */
import type { Gathered } from "./claims.ts";
import { decide } from "./decide.ts";
import { withNamedSources } from "./gather-named-sources.ts";
import type { Exhibit, JudgeContext, JudgedContent, JudgeResult } from "./judge-types.ts";
import { decideIsGenuine, decideIsReliable } from "./reliance.ts";
import { decideStanding } from "./standing.ts";
import { isGenuine } from "./verdict-precedence.ts";

interface ConcludeOptions {
  /** The content's hash, if it is of a kind that a counter records. */
  readonly scanDigest?: Uint8Array | undefined;
  /** The file, in which an order's certified copy has its code, and a package's certificate names its entry. */
  readonly content?: Exhibit["content"];
  readonly attachments?: JudgeResult["attachments"];
}

export async function conclude(
  gathered: Gathered,
  context: JudgeContext,
  { scanDigest, content, attachments = [] }: ConcludeOptions,
): Promise<JudgedContent> {
  let complete = await withNamedSources(gathered, context, content);
  const notary = complete.claims.some(({ result }) => isGenuine(result)) ? await context.reach?.() : undefined;
  // The module is loaded on demand, since a page without a network never needs it.
  if (notary !== undefined && !("error" in notary))
    complete = await (await import("./gather-record-standings.ts")).withRecordStandings(
      complete,
      scanDigest,
      notary,
      content,
    );
  const result = decide(complete);
  const standing = decideStanding(result, {
    now: context.now ?? Math.floor(Date.now() / 1000),
    maxStatusAge: context.trust?.maxStatusAge,
    sources: (complete.sources ?? []).map((source) => source.result),
    certified: complete.sources?.find((source) => source.isCertified)?.result,
    attachments: "refusal" in attachments ? [] : attachments,
  });
  return {
    ...result,
    standing,
    isReliable: decideIsReliable({ verdict: result.verdict, standing }, context.isOffline === true),
    // A withdrawn source takes the place of the content's own result, and must not lend the content its signer.
    isGenuine: decideIsGenuine(result.seals === undefined ? result : decide({ ...complete, sources: [] })),
  };
}
