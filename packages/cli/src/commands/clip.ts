/** `attestry clip`: cuts a part out of a recording, with a proof of its own; can cover and mute parts of it. */
import { existsSync } from "node:fs";
import { extname, resolve } from "node:path";
import { AttestryError, hasNoOriginalPicture, type ProofFile, type RecordingSpan, startOf } from "@attestry/core";
import { type Clip, type ClipChoice, clipRecording, durationOf } from "@attestry/core/frames";
import { mediaFormatOf } from "@attestry/core/internal/rendering";
import { describeRecipe, describeRedacted, formatSpan } from "@attestry/core/internal/report";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { withContent } from "../files/file-content.ts";
import { parseProofAt, readProofBytes } from "../files/read-proof.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf, repeated, required } from "../option-table.ts";
import { findRecordingProof } from "../recording/find-proof.ts";
import { type Position, parsePosition } from "../recording/parse-size.ts";
import type { RedactionRequest } from "../recording/redact/build-recipe.ts";
import { writeRedactedCopy } from "../recording/redact/write-redacted-copy.ts";
import { toClipError, writeNewFile } from "../recording/write-clip.ts";
import { addIdentityOptions, type IdentityOptions } from "../settings/identity.ts";
import { type Output, sanitize } from "../terminal/output.ts";

const flags = {
  "--from <position>": "where it begins: 10s, 1:30, or bytes as 64k (default: the beginning)",
  "--to <position>": "where it ends (default: the end)",
  "--without <range>": repeated("cut this out: 10s-20s; may be repeated"),
  "--channels <numbers>": "keep only these tracks of a video: 1,3 (default: picture and sound)",
  "--blur <range>": repeated("blur the whole picture, or take it from --redacted: 10s-13s; may be repeated"),
  "--mute <range>": repeated("silence the sound: 20s-25s; may be repeated"),
  "--box <place>": repeated("fill left,top,width,height throughout, in percent: 40,10,20,25; may be repeated"),
  "--recipe <file>": "boxes that move and ranges to mute, each with its reason, as JSON",
  "--keep-embedded": "keep the captions and the manufacturer's data in the video stream",
  "--reason <text>": "why it is redacted; public in the log, so no personal data",
  "--redacted <video>": "the recording as edited in your video editor; name the changed seconds with --blur",
  "--changed <numbers>": "which channels to change: 2 (default: all of their kind, or those that differ)",
  "--out <file>": required("file for the part; its proof goes beside it"),
  "--proof <file>": "the recording's proof, or the folder of proofs (default: RECORDING.proof)",
  "--server <url>":
    "for a redaction: the server (default: $ATTESTRY_SERVER, the data folder's server, or http://127.0.0.1:8080)",
  "--data <dir>": "data folder with your key (default: $ATTESTRY_DATA or ~/.attestry)",
  "--json": "print one JSON object",
};

type Options = OptionsOf<typeof flags> & IdentityOptions;

const notes: readonly string[] = [
  "A redacted copy has no locations, tags or thumbnails. Subtitles, data tracks and captions are left out unless you " +
    "ask for them. Frames that may hold captions or a camera's signature are encoded again, and count as changed.",
  "A change counts from up to a second before it until the next key frame. Playback of changed seconds was tested " +
    "only in players that are built on ffmpeg.",
  "With --redacted and no seconds named, each changed track is taken whole from your edit. Such a copy REVEALS the " +
    "original's header and captions if the original was recorded with --channels. A copy without any original picture is " +
    '"incomplete".',
  "After --without, the clip resumes at the next key frame; a stream with only one cannot resume. About 20 ms of the " +
    "cut sound may remain, or 0.4 seconds in MPEG-TS.",
  "If the recording's frames were not signed, a clip consists of whole segments.",
  "Where MPEG-TS files were joined, the video's clock may jump ahead. Take your times from the portal's player, " +
    "since others may ignore the jump. You cannot choose a time inside a jump of over ten seconds. The result has a " +
    "cut at the jump, and lacks the moment before it.",
];

export function configure(command: Command): void {
  command
    .description(
      "Writes a part of a recording, and PART.proof. The proof shows, without the rest of the recording, that the part is unchanged " +
        "and where it came from. A video starts at a key frame, so a part or a cut may be longer than you asked for. " +
        "No key and no server are needed.\n\n" +
        "With --box, --blur, --mute, --recipe or --redacted, and for the seconds of formats other than MP4 and MPEG-TS, you sign for the whole " +
        "new file. Its proof shows what is original, and what you changed and why. That needs ffmpeg.",
    )
    .argument("<recording>", "the recording, with its proof beside it");
  addOptions(command, flags);
  addIdentityOptions(command);
  addExamplesHelp(command, {
    "attestry clip cam-7.mp4 --from 10s --to 20s --out part.mp4": "writes part.mp4 and part.mp4.proof",
    "attestry clip bus-9.mp4 --without 1:10-1:20 --channels 1,3 --out release.mp4":
      "leaves ten seconds and a camera out",
    'attestry clip scene.jpg --box 40,10,20,25 --reason "a minor" --out release.jpg': "covers a face in a photo",
    'attestry clip cam-7.mp4 --redacted edited.mp4 --blur 10s-13s --mute 20s-25s --reason "a minor" --out release.mp4':
      "takes three seconds from your edit, and silences five",
  });
  addNotesHelp(command, notes);
  setAction<Options>(command, (context, options, path) => clip(context, options, path as string));
}

async function clip({ output }: CommandContext, options: Options, path: string): Promise<ExitCode> {
  const { out } = options;
  const choice = parseClipChoice(options);
  const request = parseRedactionRequest(options, choice);
  if (resolve(out) === resolve(path))
    throw new AttestryError("USAGE", "--out names the recording itself. Name another file.");
  for (const outputPath of [out, `${out}.proof`])
    if (existsSync(outputPath))
      throw new AttestryError("CONFLICT_EXISTS", `${outputPath} already exists. Name another file, or remove it.`);
  const proofPath = await findRecordingProof(path, options.proof);
  const proof = parseProofAt(proofPath, readProofBytes(proofPath));
  const { recording } = proof;
  if (proof.source !== undefined)
    throw new AttestryError(
      "USAGE",
      `${path} is redacted already. Name the recording itself, and what is to be left out.`,
    );
  checkCutsFit(options, choice, proof);
  const checkSymbol = output.style("green", "✓");
  const files = { recording: path, part: out, proof: `${out}.proof` };
  await withContent(path, async (content) => {
    const { format, otherFormat } = mediaFormatOf(await content.read(0, Math.min(1024, content.size)));
    // A finished file of these formats has no signed times: its segments tell only how long signing it took.
    const lacksTimes = choice.unit === "seconds" && (recording === undefined || startOf(recording).unit === "bytes");
    if (!isRedaction(options) && !(lacksTimes && (format ?? otherFormat ?? "video") !== "video")) {
      if (recording === undefined)
        throw new AttestryError(
          "USAGE",
          `${proofPath} is not the proof of a recording, so no part of it can be shown to be original.`,
        );
      const excerpt = await clipRecording(proof, content, { ...choice, withoutDataTracks: true });
      await writeNewFile(out, excerpt.bytes());
      writeFileAtomic(files.proof, excerpt.proof);
      const { parts, unit, isWidened } = excerpt;
      output.line(`${checkSymbol} ${sanitize(path)}, ${formatSpans(excerpt)} → ${sanitize(out)}`);
      warnOfDifferences(excerpt, out, output);
      const from = Math.min(...parts.map((span) => span.from));
      const to = Math.max(...parts.map((span) => span.to));
      output.printJson({ ...files, unit, from, to, parts, widened: isWidened });
      return;
    }
    const redactedCopy = await writeRedactedCopy({ ...request, path, content, proof, out }, options, output);
    const { segments, issuer, recipe, clip: excerpt } = redactedCopy;
    output.line(
      `${checkSymbol} ${[path, ...(request.editedPath ? [request.editedPath] : [])].map(sanitize).join(", ")} → ${sanitize(out)}`,
    );
    if (recipe !== undefined) output.line(sanitize(describeRecipe(recipe, segments)));
    else if (segments)
      output.line(sanitize(describeRedacted(segments, proof.statement.subject, issuer, request.reason)));
    if (excerpt !== undefined) warnOfDifferences(excerpt, out, output);
    if (recipe === undefined && segments && hasNoOriginalPicture(segments))
      output.note(
        "No picture in it is original, so it will not be verified. Name only the changed seconds: --blur 10s-13s",
      );
    output.printJson({
      ...files,
      unit: "seconds",
      original: segments?.parts ?? [],
      changed: segments?.altered ?? [],
      recipe,
    });
  }).catch((error: unknown) => {
    throw toClipError(error, path, proof);
  });
  if (proof.receipts.length === 0)
    output.note(
      `${sanitize(proofPath)} has no receipt yet, so ${sanitize(out)} cannot be verified. Let attestry record register the recording, then create the clip again.`,
    );
  return 0;
}

type ClipSummary = Omit<Clip, "proof" | "bytes">;

function formatSpans(excerpt: ClipSummary): string {
  return excerpt.parts.map((span) => formatSpan(span, excerpt)).join(", ");
}

/** Says how the clip differs from what was asked for. */
function warnOfDifferences(excerpt: ClipSummary, out: string, output: Output): void {
  const { isWidened, unit, extension } = excerpt;
  const granularity =
    unit === "bytes" || extension === undefined ? "whole segments" : "whole groups of frames, from a key frame on";
  if (isWidened) output.note(`The clip or a cut in it was widened to ${granularity}: it is ${formatSpans(excerpt)}.`);
  for (const channel of excerpt.omittedChannels ?? [])
    output.note(`Channel ${channel} is left out, since it has subtitles or data. To keep it, list it in --channels.`);
  for (const jump of excerpt.jumps ?? [])
    output.note(`The time stamps jump from ${formatSpan(jump, excerpt)}. Your positions were taken as time stamps.`);
  const isNamedAsStream = /^\.(m2?ts|ts)$/i.test(extname(out));
  if (extension !== undefined && isNamedAsStream !== (extension === ".ts"))
    output.note(`${sanitize(out)} has the recording's container. Some players need its name to end with ${extension}.`);
}

/**
 * Refuses a cut that would remove nothing. Its time is probably mistyped, and the clip would then show the seconds that
 * were meant to be withheld.
 * @throws USAGE
 */
function checkCutsFit(options: Options, choice: ClipChoice, { recording, frames }: ProofFile): void {
  const lastMark = recording?.marks.at(-1)?.mark;
  const isTimed = recording !== undefined && startOf(recording).unit === "seconds";
  const ends =
    lastMark?.kind === "end"
      ? { seconds: isTimed ? lastMark.from / 1000 : undefined, bytes: lastMark.offset }
      : undefined;
  for (const text of options.without ?? []) {
    const { from, to, unit } = parseRangeOption("--without", text);
    const isFramed = frames !== undefined && unit === "seconds";
    const start = isFramed ? (frames.layout?.pieces[0]?.source ?? 0) / 1000 : 0;
    const end = (isFramed ? durationOf(frames) : ends?.[unit]) ?? Number.POSITIVE_INFINITY;
    if (to > Math.max(start, choice.from ?? 0) && from < Math.min(end, choice.to ?? end)) continue;

    const reason =
      from >= end
        ? `the recording ends at ${formatSpan({ from: end, to: end }, { unit })}`
        : "it is outside the released part";
    throw new AttestryError(
      "USAGE",
      `--without ${text} would cut nothing: ${reason}. Positions count from the beginning of the whole recording.`,
    );
  }
}

/** @throws USAGE */
function parseClipChoice(options: Options): ClipChoice {
  const from = parsePositionOption("--from", options.from);
  const to = parsePositionOption("--to", options.to);
  const without = (options.without ?? []).map((text) => parseRangeOption("--without", text));
  const [unit, secondUnit] = new Set([from, to, ...without].flatMap((position) => position?.unit ?? []));
  if (secondUnit !== undefined) throw new AttestryError("USAGE", "Give all positions as times, or all as bytes.");
  return {
    unit,
    from: from?.value,
    to: to?.value,
    without,
    channels: parseChannelsOption("--channels", options.channels),
  };
}

function isRedaction({ redacted, blur, mute, box, recipe }: Options): boolean {
  return (redacted ?? blur ?? mute ?? box ?? recipe) !== undefined;
}

/** @throws USAGE */
function parseRedactionRequest(options: Options, clipChoice: ClipChoice): RedactionRequest {
  const { redacted: editedPath, reason, box: boxTexts = [], recipe: recipeFile } = options;
  const blur = (options.blur ?? []).map((text) => parseRangeOption("--blur", text));
  const mute = (options.mute ?? []).map((text) => parseRangeOption("--mute", text));
  if (!isRedaction(options) && (options.changed ?? reason) !== undefined) {
    const optionName = reason === undefined ? "--changed" : "--reason";
    throw new AttestryError("USAGE", `${optionName} requires --redacted, --blur or --mute, to say what is changed.`);
  }
  if (editedPath !== undefined && (options.box ?? recipeFile) !== undefined)
    throw new AttestryError("USAGE", "--redacted takes the picture from your edit, so it excludes --box and --recipe.");
  if (isRedaction(options) && [clipChoice, ...blur, ...mute].some(({ unit }) => unit === "bytes"))
    throw new AttestryError("USAGE", "In a redaction, positions are times like 10s or 1:30.");
  if (blur.length + mute.length + boxTexts.length > 0 && !reason?.trim())
    throw new AttestryError(
      "USAGE",
      'A redaction needs a reason. Add a reason without personal data: --reason "a minor"',
    );
  const toSpans = (ranges: readonly RecordingSpan[]): RecordingSpan[] => ranges.map(({ from, to }) => ({ from, to }));
  return {
    clipChoice,
    editedPath,
    reason,
    boxTexts,
    recipeFile,
    blurSpans: toSpans(blur),
    muteSpans: toSpans(mute),
    changedChannels: parseChannelsOption("--changed", options.changed),
    keepsEmbedded: options.keepEmbedded === true,
  };
}

/** @throws USAGE */
function parsePositionOption(option: string, text: string | undefined): Position | undefined {
  if (text === undefined) return undefined;
  const position = parsePosition(text);
  if (position !== undefined) return position;
  throw new AttestryError("USAGE", `${option} takes a time like 10s or 1:30, or bytes like 64k, not "${text}".`);
}

/** @throws USAGE */
function parseRangeOption(option: string, text: string): RecordingSpan & Pick<Position, "unit"> {
  const [first, last, ...extra] = text.split("-").map(parsePosition);
  if (first === undefined || last === undefined || extra.length > 0 || first.value >= last.value)
    throw new AttestryError("USAGE", `${option} takes two positions like 10s-20s or 1:10-1:20, not "${text}".`);
  if (first.unit !== last.unit) throw new AttestryError("USAGE", "Give all positions as times, or all as bytes.");
  return { from: first.value, to: last.value, unit: first.unit };
}

/** @throws USAGE */
function parseChannelsOption(option: string, text: string | undefined): readonly number[] | undefined {
  if (text === undefined) return undefined;
  if (/^\d{1,3}(,\d{1,3})*$/.test(text)) return text.split(",").map(Number);
  throw new AttestryError("USAGE", `${option} takes numbers like 1,3, not "${text}".`);
}
