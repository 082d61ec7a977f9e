/** Gathers the claim of a track's table or map: that it follows from the signed file beside it (docs/format/track.md). */
import { equalBytes } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { parseProofFile } from "../../statement/proof-file.ts";
import { maxTrackBytes } from "../../track/read-tracks.ts";
import { readSourceTracks, trackViewFormats, writeTrackView } from "../../track/track-view.ts";
import { encodeVehicle, type TrackViewHeader } from "../../track/track-view-header.ts";
import type { Check } from "../../verify/verify-report.ts";
import { type Gathered, incompleteLimit, type Limit } from "./claims.ts";
import { incompleteResult } from "./judge-proof.ts";
import type { Exhibit, JudgeResult } from "./judge-types.ts";
import { contentOf } from "./read-content.ts";
import { isGenuine } from "./verdict-precedence.ts";

/** A table or map has its source's verdict, if it is exactly what follows from the source. */
export async function gatherTrackView(
  header: TrackViewHeader,
  { digest, findSource }: Exhibit,
  judgeSource: (exhibit: Exhibit) => Promise<JudgeResult>,
): Promise<Gathered> {
  const source = await findSource?.();
  if (source === undefined || source.content.size > maxTrackBytes || digest === undefined)
    return {
      claims: [{ kind: "text", result: { ...incompleteResult("needs_source", "not_asked"), isTrackView: true } }],
    };
  const bytes = await source.content.read(0, source.content.size);
  const sourceResult = await judgeSource({ digest: sha256(bytes), content: contentOf(bytes), proof: source.proof });
  // The source's proof and segments do not describe this file.
  const { proof, hasNewAnchor, segments, ownEntry, ...result } = sourceResult;
  const outcome = result.outcome === "other_file" ? result.verdict : result.outcome;
  const claims = [{ kind: "text", result: { ...result, outcome, sourceProof: proof, isTrackView: true } }] as const;
  if (!isGenuine(sourceResult)) return { claims };
  const version = ([1, 2, 3] as const).find((candidate) => trackViewFormats[candidate] === header.format);
  if (version === undefined) return { claims, limits: [tooNewLimit(header)] };
  const tracks = readSourceTracks(bytes, parseProofFile(source.proof), version === 1 ? 1 : 2);
  const track = tracks.find(({ name }) => encodeVehicle(name) === header.vehicle);
  const follows = track !== undefined && equalBytes(sha256(writeTrackView(header.kind, track, version)), digest);
  return { claims, limits: follows ? [] : [{ check: mismatchCheck, limit: "altered" }] };
}

const mismatchCheck: Check = {
  name: "content",
  status: "fail",
  detail: "This table or map is not what follows from the signed file beside it.",
  trust: "mathematics",
};

function tooNewLimit({ format }: TrackViewHeader): Limit {
  const { check, limit } = incompleteLimit("content", `This version cannot check ${format}. Get a newer verifier.`);
  return { check: { ...check, code: "UNSUPPORTED_FORMAT" }, limit };
}
