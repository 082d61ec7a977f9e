/** Chooses the verdict's title and sentence. The usual ones are replaced if they would overstate or understate it. */
import { hasNoOriginalPicture, type RecordingSpan } from "@attestry/core";
import { localeOf } from "@attestry/core/internal/format";
import { formatSize } from "@attestry/core/internal/units";
import type { Language } from "../../language.ts";
import { differenceKinds, formatTimecode, matchesNoSegment } from "../../parts/recording/positions.ts";
import { describeSigner } from "../../parts/signer-label.ts";
import { type Headline, outcomeHeadlineOf, withStanding } from "../../parts/verdict-headline.ts";
import type { RecordingReport } from "../../verify/describe-recording.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import type { VerifyWords } from "./verify-words.ts";

/** The maximum number of spans that the sentence names; the list below the verdict has the others. */
const maxNamedSpans = 3;

type Result = Omit<VerifyResult, "warnings" | "basis">;

/** @param hasOwnCode whether the file has a QR code that names a record of this office */
export function headlineOf(words: VerifyWords, result: Result, language: Language, hasOwnCode = false): Headline {
  if (hasOwnCode && result.outcome === "not_found" && !isOriginalEnded(result)) return words.compare;
  const decidingSeal = result.seals?.find(({ decides }) => decides);
  if (decidingSeal === undefined)
    return withStanding(words.verdicts, result, contentHeadlineOf(words, result, language));
  const { title, sentence } = withStanding(words.verdicts, result, outcomeHeadlineOf(words.verdicts, result));
  const about = decidingSeal.isNamed ? words.seals.decidesCopy : words.seals.decides;
  return { title, sentence: `${decidingSeal.isCertified ? words.seals.decidesCertificate : about} ${sentence}` };
}

function contentHeadlineOf(words: VerifyWords, result: Result, language: Language): Headline {
  const { outcome, report, recording, obstacle } = result;
  const defaultHeadline = outcomeHeadlineOf(words.verdicts, result);
  if (result.contents !== undefined && "refusal" in result.contents)
    return {
      title: words.verdicts.outcomes.incomplete.title,
      sentence: words.container.refusals[result.contents.refusal],
    };
  if (result.isCutShort ?? result.isEmpty) return words.cutShort;
  if (result.revisionLength !== undefined) return words.added;
  if (outcome === "not_found" && isOriginalEnded(result)) return { ...defaultHeadline, sentence: words.copyOfEnded };
  if (outcome === "not_found" && result.isSearchUnsigned)
    return { ...defaultHeadline, sentence: words.unsignedSearch.not_found };
  if (outcome === "incomplete" && obstacle !== undefined && obstacle !== "not_asked")
    return { ...defaultHeadline, sentence: words.obstacles[obstacle] };
  if (outcome === "verified" && (result.behindSteps?.[0] ?? result.recordStanding)?.isAncillary)
    return { ...defaultHeadline, sentence: words.step.notTheOrder };
  if (result.row !== undefined && (outcome === "verified" || outcome === "altered"))
    return { ...defaultHeadline, sentence: words.row[outcome] };
  const { recipe, redaction } = report?.statement ?? {};
  if (outcome === "verified" && report !== undefined && recipe !== undefined)
    return {
      title: words.recipe.title,
      sentence: words.recipe.sentence(
        redaction?.subject ?? "",
        recipe.by ?? describeSigner(words.verdicts.facts, report),
      ),
    };
  if (recording === undefined) return defaultHeadline;
  if (outcome === "altered" && recording.isRemux) return words.remuxed;
  if (outcome === "incomplete" && hasNoOriginalPicture(recording))
    return { ...defaultHeadline, sentence: words.noPicture };
  if (outcome === "altered" && !recording.isIntact && !matchesNoSegment(recording))
    return describeAlteredRecording(words, recording, language);
  if (outcome !== "verified") return defaultHeadline;
  if (recording.redacted !== undefined) return { ...defaultHeadline, sentence: words.recordingVerified.redacted };
  return recording.parts === undefined
    ? defaultHeadline
    : { ...defaultHeadline, sentence: words.recordingVerified.part };
}

function isOriginalEnded({ copyOf = [] }: Result): boolean {
  return copyOf.some(({ entries: [newest] }) => {
    const standing = newest?.standing;
    return standing?.state === "ended" || (standing?.state === "unknown" && standing.cause === "signer");
  });
}

function describeAlteredRecording(words: VerifyWords, recording: RecordingReport, language: Language): Headline {
  const { recordingAltered: labels, verdicts } = words;
  const cuts = mergeSpans(recording.missing);
  if (cuts.length === 0) return { title: verdicts.outcomes.altered.title, sentence: labels.differingParts };
  const cutLength = cuts.reduce((sum, { from, to }) => sum + to - from, 0);
  const hasOtherChanges = differenceKinds.some((kind) => kind !== "missing" && recording[kind].length > 0);
  if (recording.unit === "bytes")
    return {
      title: verdicts.outcomes.altered.title,
      sentence: `${labels.missingBytes(formatSize(cutLength))} ${labels.differingParts}`,
    };
  const seconds = Number(cutLength.toFixed(cutLength < 0.1 ? 3 : 1));
  const ranges = cuts
    .slice(0, maxNamedSpans)
    .map(({ from, to }) => labels.range(formatTimecode(from, language), formatTimecode(to, language)));
  const cutsText = labels.cut([...ranges, ...(cuts.length > maxNamedSpans ? ["…"] : [])].join(", "));
  return {
    title: labels.missing(seconds.toLocaleString(localeOf(language))),
    sentence: hasOtherChanges ? `${cutsText} ${labels.otherChanges}` : cutsText,
  };
}

/** Merges overlapping spans, so that a second that is missing from both video and audio counts once. */
function mergeSpans(spans: readonly RecordingSpan[]): RecordingSpan[] {
  const merged: RecordingSpan[] = [];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last === undefined || from > last.to) merged.push({ from, to });
    else merged[merged.length - 1] = { from: last.from, to: Math.max(last.to, to) };
  }
  return merged;
}
