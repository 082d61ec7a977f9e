/** The one renderer of redactions, for command and notary: makes a redacted copy from a signed file and a recipe. */
import { createHash } from "node:crypto";
import { AttestryError, isAttestryError, type ProofFile, type Recipe, selectMarks } from "@attestry/core";
import { proofOfPart } from "@attestry/core/frames";
import {
  checkRecipeTexts,
  editsFromCbor,
  editsToCbor,
  encodingToCbor,
  hasInconsistentTables,
  mediaFormatOf,
  parseSignedFrames,
  parseSignedVideo,
  type RedactableFormat,
  recipeFromCbor,
  recipeToCbor,
} from "@attestry/core/internal/rendering";
import { checkRangesReleased } from "./check-ranges.ts";
import { chooseChannels, convertForEarlyTrack } from "./complete-recipe.ts";
import { earlySecondsOf, openFramedVideo } from "./framed-video.ts";
import { openMediaFile } from "./media-file.ts";
import { renderConverted } from "./render-converted.ts";
import { createRecipeMismatchError, type Rendering, type RenderJob, withChannels } from "./render-job.ts";
import { renderPhoto } from "./render-photo.ts";
import { renderSoundFile } from "./render-sound-file.ts";
import { renderVideo } from "./render-video.ts";
import { bytesOf } from "./scratch-file.ts";

export interface RenderRequest extends RenderJob {
  /** The proof of `content`. Without signed frames, nothing in the release can be proven to be original. */
  readonly proof: ProofFile;
}

export interface RedactedCopy extends Rendering {
  /** The `source` of the redacted copy's proof file. */
  readonly source: Uint8Array;
}

/** Leaves room for the statement's other claims. */
const maxReasonBytes = 16_000;

/** The recipe as a statement holds it, with its numbers rounded. @throws with that code */
export function normalizeRecipe(input: Recipe, code: "USAGE" | "MALFORMED_REQUEST" = "USAGE"): Recipe {
  try {
    const edits = input.edits && editsFromCbor(editsToCbor(input.edits));
    const recipe = { ...recipeFromCbor(recipeToCbor(input), encodingToCbor(input)), ...(edits && { edits }) };
    checkRecipeTexts(recipe);
    const reasons = [...recipe.boxes, ...recipe.mutes, ...(edits ?? [])].map(({ reason }) => reason);
    if (reasons.some((reason) => reason.trim() === ""))
      throw createRecipeMismatchError(
        edits ? "Each change has a reason." : "Each box and each muted range has a reason.",
      );
    if (Buffer.byteLength(reasons.join("")) > maxReasonBytes)
      throw createRecipeMismatchError("The reasons are too long. Shorten them.");
    return recipe;
  } catch (error) {
    throw isAttestryError(error) ? new AttestryError(code, error.message) : error;
  }
}

/**
 * @throws USAGE, USAGE_FILE: `data.problem` is no_ffmpeg, format, damaged, too_large, unfit, jump or backwards;
 *   VERIFY_DIGEST if the content is not what was signed; UNAVAILABLE_STORAGE; the signal's reason
 */
export async function render(request: RenderRequest): Promise<RedactedCopy> {
  const { content, proof } = request;
  const job = { ...request, recipe: normalizeRecipe(request.recipe) };
  checkRangesReleased(job);

  const { format } = mediaFormatOf(await content.read(0, Math.min(1024, content.size)));
  const recording = proof.recording && selectMarks(proof.recording, () => false);
  const checkDigest = async (): Promise<void> => {
    if (!(await hasDigest(bytesOf(content), proof.statement.digest))) throw new AttestryError("VERIFY_DIGEST");
  };
  const isSpliced = format === "video" && !job.recipe.isConverted;
  const frames = isSpliced ? await findReliableFrames(request) : undefined;
  // Signed frames are checked one by one, as they are read.
  if (frames === undefined) await checkDigest();
  if (!isSpliced) return { ...(await renderWhole(job, format)), source: encodeUnprovenSource(proof) };

  const video = await openFramedVideo(content, frames);
  const { channels, skippedChannels } = await chooseChannels(job, video);
  const recipe = withChannels(job.recipe, channels, video.signedFrames.tracks);
  // A later start says by itself that the beginning is missing.
  const droppedSeconds = job.isRepeat || recipe.from ? 0 : Math.round(1000 * earlySecondsOf(video, channels)) / 1000;
  const shouldKeep = droppedSeconds > 0 && recipe.from === undefined;
  const converted = shouldKeep ? await convertForEarlyTrack({ ...job, recipe }, video) : undefined;
  if (converted !== undefined) return render({ ...request, recipe: converted });
  const rendering = await renderVideo(
    { ...job, recipe: { ...recipe, ...(droppedSeconds > 0 && { droppedSeconds }) } },
    video,
  );
  const source = proofOfPart(proof, { recording, frames: frames && rendering.clip?.frames });
  return { ...rendering, skippedChannels, source };
}

/** The proof's frames, unless they were signed by tables that are inconsistent, or that the signer misread. */
async function findReliableFrames({ content, proof: { frames } }: RenderRequest): Promise<ProofFile["frames"]> {
  if (frames === undefined) return undefined;
  const isInconsistent = await hasInconsistentTables(await parseSignedVideo(content, parseSignedFrames(frames)));
  // A clip has no signed hash of its own to rely on instead. It is refused when its frames are read.
  return isInconsistent && frames.layout === undefined ? undefined : frames;
}

/** Renders a file of which no frame is kept. */
async function renderWhole(job: RenderJob, format: RedactableFormat | undefined): Promise<Rendering> {
  const checkHasNoChannels = (): void => {
    if ((job.recipe.channels ?? job.recipe.changed) !== undefined)
      throw createRecipeMismatchError("Only a video has channels to choose.");
  };
  if (job.externalEdit !== undefined)
    throw createRecipeMismatchError("Another program's edit cannot go into a file that is converted.");
  if (format === "wav" || format === "mp3") {
    checkHasNoChannels();
    return renderSoundFile(job, format);
  }
  const file = await openMediaFile(job.content, job.signal);
  if (file.kind !== "image") return renderConverted(job, file);
  checkHasNoChannels();
  return renderPhoto(job, file);
}

export async function hasDigest(bytes: AsyncIterable<Uint8Array>, digest: Uint8Array): Promise<boolean> {
  const hash = createHash("sha256");
  for await (const chunk of bytes) hash.update(chunk);
  return hash.digest().equals(digest);
}

/** The `source` of a redacted copy of which nothing can be proven to be original. */
export function encodeUnprovenSource(proof: ProofFile): Uint8Array {
  return proofOfPart(proof, { recording: proof.recording && selectMarks(proof.recording, () => false) });
}
