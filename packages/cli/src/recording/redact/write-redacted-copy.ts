/** Writes a redacted file. The person who redacted it signs it, and its proof embeds the proof of the original. */
import { rmSync } from "node:fs";
import { dirname, extname } from "node:path";
import {
  AttestryError,
  type Content,
  encodeProofFile,
  leafHash,
  type ProofFile,
  parseProofFile,
  type Recipe,
  type SegmentsReport,
  segmentsOf,
  startOf,
  withTreeEvidence,
} from "@attestry/core";
import { checkClock } from "@attestry/core/client";
import { chooseSegments, proofOfPart, tracksOf } from "@attestry/core/frames";
import { formatSpan } from "@attestry/core/internal/report";
import {
  normalizeRecipe,
  openScratchFile,
  probeTracks,
  type RedactedCopy,
  render,
} from "@attestry/evidence/internal/render";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import { checkWritable } from "../../files/check-writable.ts";
import { hashFile } from "../../files/hash-file.ts";
import { writeFileAtomic } from "../../files/write-file.ts";
import { registerStatement } from "../../notarize/register-statements.ts";
import { signDigest } from "../../notarize/sign-file.ts";
import { dataFolder, serverUrl } from "../../settings/cli-settings.ts";
import { contactNotary } from "../../settings/contact-notary.ts";
import { type IdentityOptions, loadIdentity } from "../../settings/identity.ts";
import type { Output } from "../../terminal/output.ts";
import { findSegments } from "../../verify/find-segments.ts";
import { writeNewFile } from "../write-clip.ts";
import { buildRecipe, type RedactionRequest } from "./build-recipe.ts";
import { checkEdit, streamTypes } from "./compare-edit.ts";
import { composeRedacted, countTracks, findChangedChannels } from "./compose-channels.ts";
import { loadEdit } from "./external-edit.ts";

export interface RedactedCopyRequest extends RedactionRequest {
  readonly path: string;
  readonly content: Content;
  readonly proof: ProofFile;
  readonly out: string;
}

/** `recipe` is undefined if another program's edit went into the file, which nobody can make again. */
type ComposedCopy = Pick<RedactedCopy, "source" | "clip"> & Partial<Pick<RedactedCopy, "recipe" | "contentType">>;
type PrintNote = (text: string) => void;

export interface RedactedCopyResult extends Pick<ComposedCopy, "clip" | "recipe"> {
  /** Undefined unless frames or channels of the recording were signed. */
  readonly segments: SegmentsReport | undefined;
  readonly issuer: string;
}

/** Writes the file and its proof. Leaves nothing behind if it fails. */
export async function writeRedactedCopy(
  request: RedactedCopyRequest,
  options: IdentityOptions & { readonly server?: string; readonly data?: string },
  output: Output,
): Promise<RedactedCopyResult> {
  const { path, proof, out, reason } = request;
  const note: PrintNote = (text) => output.note(text);
  const compose = (await planByChannels(request, note)) ?? planByRecipe(request, note);
  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  const { notary } = await contactNotary(server, dataDir);
  checkWritable(`${out}.proof`);
  await checkClock({ url: server });
  const identity = await loadIdentity(options, { dataDir, server, notary }, output);
  const checkpoint = await notary.newestCheckpoint();

  const { source, clip, recipe, contentType = mediaTypeOf(out) ?? "video/mp4" } = await compose();
  try {
    const { digest } = await hashFile(out);
    const redaction = { source: leafHash(proof.statement.entry), subject: proof.statement.subject, reason };
    const claims = { contentType, redaction, ...(recipe && { recipe }) };
    const statement = await signDigest(
      digest,
      { identity, ...(checkpoint && { quotedCheckpoint: checkpoint }) },
      claims,
    );
    const draftProof = { ...parseProofFile(statement), receipts: [], source: { bytes: source } };
    const segments = await findSegments(encodeProofFile(draftProof), out, digest);
    const originalChannels = new Set(segments?.parts?.map(({ channel }) => channel));
    const sourceRecording = parseProofFile(source).recording;
    if (
      sourceRecording &&
      !segmentsOf(sourceRecording).every(({ channel }) => channel === undefined || originalChannels.has(channel))
    )
      throw new AttestryError(
        "USAGE_FILE",
        `The channels of ${path} cannot be combined with others: its fragments depend on their offsets.`,
      );
    if (segments?.altered.length === 0)
      throw new AttestryError("USAGE", "None of the seconds to change are in this part of the recording.");
    const registeredProof = parseProofFile((await registerStatement(identity, notary, statement)).proof);
    const receipts = registeredProof.receipts.map((receipt) => withTreeEvidence(receipt, {}));
    writeFileAtomic(`${out}.proof`, encodeProofFile({ ...registeredProof, receipts, source: draftProof.source }));
    return { segments, issuer: identity.issuer, clip, ...(recipe && { recipe }) };
  } catch (error) {
    rmSync(out, { force: true }); // without its proof the file proves nothing
    throw error;
  }
}

/** Writes the redacted file. */
type ComposeCopy = () => Promise<ComposedCopy>;

/** @throws USAGE */
function planByRecipe(request: RedactedCopyRequest, note: PrintNote): ComposeCopy {
  const { path, content, proof, editedPath, blurSpans, out } = request;
  const { frames } = proof;
  if (editedPath !== undefined && frames === undefined) {
    const reason = `The frames of ${path} were not signed, so nothing would tie another program's edit to it.`;
    const remedy =
      "To file the edit on your word, store both files and run attestry vault file-copy. For a video or photo, you can " +
      "instead leave out --redacted, and cover it with --box, --blur or --recipe.";
    throw new AttestryError("USAGE", `${reason} ${remedy}`);
  }
  const signedRecipe = normalizeRecipe(buildRecipe(request));
  return async () => {
    const edit =
      editedPath && frames ? await loadEdit({ path, frames, editedPath, blurSpans, recipe: signedRecipe }) : undefined;
    await using scratch = await openScratchFile(dirname(out));
    const redactedCopy = await render({ content, proof, recipe: signedRecipe, ...edit, scratch, onProgress() {} });
    await writeNewFile(out, redactedCopy.bytes());
    const dataChannels = frames && tracksOf(frames).flatMap(({ kind, channel }) => (kind === "data" ? [channel] : []));
    warnOfDataChannels(dataChannels ?? [], signedRecipe.channels, note);
    if (signedRecipe.channels === undefined)
      for (const channel of redactedCopy.skippedChannels ?? [])
        note(`Channel ${channel} is left out: it cannot be decoded, and so cannot be redacted.`);
    warnOfSideEffects(redactedCopy, out, note);
    const { recipe, ...withoutRecipe } = redactedCopy;
    return edit === undefined ? redactedCopy : withoutRecipe;
  };
}

function warnOfDataChannels(
  dataChannels: readonly number[],
  selectedChannels: Recipe["channels"],
  note: PrintNote,
): void {
  for (const channel of dataChannels) {
    if (selectedChannels === undefined)
      note(`Channel ${channel} is left out: it may have subtitles or positions. To keep it, name it in --channels.`);
    else if (selectedChannels.includes(channel))
      note(`Channel ${channel} is not redacted: it may have subtitles or positions. Check it before you release it.`);
  }
}

function warnOfSideEffects(
  { clip, recipe, hadEmbeddedData, extension }: RedactedCopy,
  out: string,
  note: PrintNote,
): void {
  if (hadEmbeddedData)
    note(
      "Pictures were encoded again, since their stream may hold captions, positions or hidden pictures. To release those as they are, add --keep-embedded.",
    );
  if (recipe.droppedSeconds !== undefined)
    note(`A track begins ${recipe.droppedSeconds} seconds before the first picture. Those seconds are left out.`);
  if (clip === undefined) {
    if (extname(out).toLowerCase().replace(".jpeg", ".jpg") !== extension)
      note(`Some programs need the name of ${out} to end with ${extension}, which is its format.`);
    return;
  }
  const clipStart = Math.min(...clip.parts.map(({ from }) => from));
  const clipEnd = Math.max(...clip.parts.map(({ to }) => to));
  const surplusSpans = [
    { from: clipStart, to: recipe.from ?? clipStart },
    { from: recipe.to ?? clipEnd, to: clipEnd },
  ].filter(({ from, to }) => to - from > 0.002);
  const spansText = surplusSpans.map((span) => formatSpan(span, { unit: "seconds" })).join(", ");
  if (surplusSpans.length > 0) note(`Blurred and muted, since you did not ask for it: ${spansText}.`);
}

/**
 * Takes whole channels from the editor's video as they are. Undefined unless the recording's tracks were signed
 * separately, no seconds are named, and some channel stays original.
 */
async function planByChannels(request: RedactedCopyRequest, note: PrintNote): Promise<ComposeCopy | undefined> {
  const { path, content, proof, clipChoice, editedPath, blurSpans, muteSpans, out } = request;
  const recording = proof.recording;
  if (editedPath === undefined || recording === undefined || blurSpans.length + muteSpans.length > 0) return undefined;
  const channels = new Set(segmentsOf(recording).flatMap(({ channel }) => channel ?? []));
  if (channels.size === 0) return undefined;
  const { header } = await chooseSegments(recording, content, { unit: "bytes" });
  if (header === undefined || startOf(recording).unit === "bytes") return undefined;
  const changedChannels = await findChangedChannels(
    path,
    editedPath,
    await countTracks(path, header),
    request.changedChannels,
  );
  const omittedChannel = [...changedChannels.keys()].find(
    (channel) => clipChoice.channels?.includes(channel) === false,
  );
  if (omittedChannel !== undefined)
    throw new AttestryError(
      "USAGE",
      `Channel ${omittedChannel} was changed in ${editedPath}, and --channels leaves it out. Name it there too.`,
    );
  const tracks = await probeTracks({ path });
  const dataChannels = [...channels].filter(
    (channel) => !/^(video|audio)$/.test(tracks[channel - 1]?.codec_type ?? ""),
  );
  const keptChannels = (clipChoice.channels ?? [...channels.difference(new Set(dataChannels))]).filter(
    (channel) => !changedChannels.has(channel),
  );
  if (keptChannels.length === 0) return undefined;
  const { recording: selection } = await chooseSegments(recording, content, { ...clipChoice, channels: keptChannels });
  return async () => {
    await checkEdit({
      path,
      editedPath,
      channelsOf: (kind) =>
        tracks.flatMap(({ codec_type }, index) => (codec_type === streamTypes[kind] ? index + 1 : [])),
      endSeconds: segmentsOf(recording).reduce((end, { from, duration }) => Math.max(end, (from + duration) / 1000), 0),
      recipe: { ...clipChoice, changed: [...changedChannels.keys()], mutes: [] },
      takenSpans: [...changedChannels.keys()].map((channel) => ({ channel, from: 0, to: Number.POSITIVE_INFINITY })),
    });

    await writeNewFile(
      out,
      composeRedacted({
        content,
        path,
        recording,
        header,
        selection,
        redactedPath: editedPath,
        changedChannels,
        choice: clipChoice,
      }),
    );
    warnOfDataChannels(dataChannels, clipChoice.channels, note);
    note(
      "Whole channels were exchanged, so the recording's header and captions are in the release. To leave them out, name the changed seconds with --blur or --mute.",
    );
    return { source: proofOfPart(proof, { recording: selection }) };
  };
}
