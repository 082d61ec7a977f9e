/** Turns the claims on some content into its verdict and its standing. */
import type { Gathered } from "./claims.ts";
import { decide } from "./decide.ts";
import { withNamedSources } from "./gather-named-sources.ts";
import { withRecordStandings } from "./gather-record-standings.ts";
import type { JudgeContext, JudgedContent, JudgeResult } from "./judge-types.ts";
import { decideStanding } from "./standing.ts";

interface ConcludeOptions {
  /** The content's hash, if it is of a kind that a counter records. */
  readonly scanDigest?: Uint8Array | undefined;
  readonly attachments?: JudgeResult["attachments"];
}

export async function conclude(
  gathered: Gathered,
  context: JudgeContext,
  { scanDigest, attachments = [] }: ConcludeOptions,
): Promise<JudgedContent> {
  const complete = await withRecordStandings(await withNamedSources(gathered, context), scanDigest, context);
  const result = decide(complete);
  const standing = decideStanding(result, {
    now: context.now ?? Math.floor(Date.now() / 1000),
    maxStatusAge: context.trust?.maxStatusAge,
    sources: (complete.sources ?? []).map((source) => source.result),
    attachments: "refusal" in attachments ? [] : attachments,
  });
  return { ...result, standing };
}
