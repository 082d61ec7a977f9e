/**
 * `attestry clip`: cuts a part out of a recording, with a proof of its own; can replace channels with redacted
 * versions.
 */
import { existsSync, rmSync } from "node:fs";
import { resolve } from "node:path";
import {
  AttestryError,
  encodeProofFile,
  type ProofFile,
  parseProofFile,
  type Recording,
  type SegmentMark,
  segmentsOf,
  startOf,
  withTreeEvidence,
} from "@attestry/core";
import { checkClock } from "@attestry/core/client";
import type { Command } from "commander";
import { action, type Context, type ExitCode } from "../command.ts";
import { hashFile } from "../files/hash-file.ts";
import { mediaType } from "../files/media-type.ts";
import { parseProofAt, readProofBytes } from "../files/proof.ts";
import { checkWritable } from "../files/writable.ts";
import { writeFileWhole } from "../files/write-file.ts";
import { examples } from "../help.ts";
import { registerOne } from "../notarize/registration.ts";
import { signDigest } from "../notarize/thumbprint.ts";
import { type Choice, chooseSegments, copySegments, findHeader, isChosen } from "../recording/clip.ts";
import { composeRedacted, countTracks, findChanged } from "../recording/redact.ts";
import { type Position, parsePosition } from "../recording/size.ts";
import { contactNotary } from "../settings/contact.ts";
import { addIdentityOptions, type IdentityOptions, openIdentity } from "../settings/identity.ts";
import { dataFolder, serverUrl } from "../settings/settings.ts";
import { plain } from "../terminal/output.ts";
import { describeRedacted, findSegments, spanText } from "../verify/segments.ts";

interface Options extends IdentityOptions {
  readonly from?: string;
  readonly to?: string;
  readonly without?: readonly string[];
  readonly channels?: string;
  readonly redacted?: string;
  readonly changed?: string;
  readonly out: string;
  readonly proof?: string;
  readonly server?: string;
  readonly data?: string;
}

export function configure(command: Command): void {
  command
    .description(
      "Writes a part of a recording, and PART.proof: it shows that each segment in the part is as it was signed, and from where in " +
        "which recording, without the rest. The part begins and ends with whole segments, so it may be a little longer than asked for. " +
        "No key and no notary are needed.\n\n" +
        "With --redacted, channels that you blurred or changed replace the recorded ones, and you sign for the whole file. Its " +
        "proof shows what is original and what you changed.",
    )
    .argument("<recording>", "the recording, with its proof beside it")
    .option("--from <position>", "where it begins: 10s, 1:30, or bytes as 64k (default: the beginning)")
    .option("--to <position>", "where it ends (default: the end)")
    .option(
      "--without <range>",
      "cut this out: 10s-20s; may be repeated",
      (text: string, before: readonly string[] = []) => [...before, text],
    )
    .option("--channels <numbers>", "keep only these tracks of a video that was recorded with --channels: 1,3")
    .option(
      "--redacted <video>",
      "the recording as your editor wrote it, with channels blurred or changed (needs ffmpeg)",
    )
    .option("--changed <numbers>", "which channels to take from it: 2 (default: those that differ)")
    .requiredOption("--out <file>", "file for the part; its proof goes beside it")
    .option("--proof <file>", "the recording's proof (default: RECORDING.proof)")
    .option("--server <url>", "with --redacted: the notary (default: $ATTESTRY_SERVER or http://127.0.0.1:8080)")
    .option("--data <dir>", "data folder with your key (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--json", "print one JSON object");
  addIdentityOptions(command).addHelpText(
    "after",
    examples(
      ["attestry clip cam-7.mp4 --from 10s --to 20s --out part.mp4", "writes part.mp4 and part.mp4.proof"],
      [
        "attestry clip bus-9.mp4 --without 1:10-1:20 --channels 1,3 --out release.mp4",
        "leaves ten seconds and a camera out",
      ],
      [
        "attestry clip bus-9.mp4 --redacted blurred.mp4 --out release.mp4",
        "hands out a blurred channel among the original ones",
      ],
    ),
  );
  action<Options>(command, (context, options, path) => clip(context, options, path as string));
}

async function clip(context: Context, options: Options, path: string): Promise<ExitCode> {
  const { output } = context;
  const [from, to] = [positionOf("--from", options.from), positionOf("--to", options.to)];
  const without = (options.without ?? []).map(rangeOf);
  const channels = channelsOf("--channels", options.channels);
  if (options.changed !== undefined && options.redacted === undefined)
    throw new AttestryError("USAGE", "--changed requires --redacted: the video with the changed channels.");
  const { out, proof: proofPath = `${path}.proof` } = options;
  if (resolve(out) === resolve(path))
    throw new AttestryError("USAGE", "--out names the recording itself. Name another file.");
  for (const one of [out, `${out}.proof`])
    if (existsSync(one))
      throw new AttestryError("CONFLICT_EXISTS", `${one} is there already. Name another file, or remove it.`);
  const proof = parseProofAt(proofPath, readProofBytes(proofPath));
  if (proof.source !== undefined)
    throw new AttestryError(
      "USAGE",
      `${path} is redacted already. Name the recording itself, and what is to be left out.`,
    );
  if (proof.recording === undefined)
    throw new AttestryError(
      "USAGE",
      `${proofPath} is not the proof of a recording, so no part of it can be shown to be original.`,
    );
  const header = await findHeader(path, proof.recording);
  const choice = { from, to, without, channels, header };
  if (options.redacted !== undefined)
    return clipRedacted(context, { ...options, redacted: options.redacted }, path, {
      proof,
      recording: proof.recording,
      choice,
    });
  const { recording, span, unit } = chooseSegments(proof.recording, choice);
  await copySegments(path, proof.recording, recording, out);
  writeFileWhole(`${out}.proof`, proofOfPart(proof, recording));
  output.line(`${output.style("green", "✓")} ${plain(path)}, ${spanText(span, unit)} → ${plain(out)}`);
  output.value({ recording: path, part: out, proof: `${out}.proof`, unit, ...span });
  return 0;
}

interface Redaction {
  readonly proof: ProofFile;
  readonly recording: Recording;
  readonly choice: Choice;
}

/** The person who redacted signs for the whole file; the recording's own proof is embedded in their proof. */
async function clipRedacted(
  { output }: Context,
  options: Options & { readonly redacted: string },
  path: string,
  { proof, recording: all, choice }: Redaction,
): Promise<ExitCode> {
  const { out, redacted } = options;
  const header = apartOf(all, choice, path, redacted);
  const count = await countTracks(path, header);
  const changed = await findChanged(path, redacted, count, channelsOf("--changed", options.changed));
  const { channels = segmentsOf(all).flatMap(({ channel }) => channel ?? []) } = choice;
  const left = [...changed.keys()].find((channel) => choice.channels?.includes(channel) === false);
  if (left !== undefined)
    throw new AttestryError(
      "USAGE",
      `Channel ${left} was changed in ${redacted}, and --channels leaves it out. Name it there too.`,
    );
  const kept = [...new Set(channels)].filter((channel) => !changed.has(channel));
  if (kept.length === 0)
    throw new AttestryError(
      "USAGE",
      `No channel would be original. Notarize the redacted file by itself: attestry notarize ${redacted}`,
    );
  const { recording: chosen } = chooseSegments(all, { ...choice, channels: kept });
  const server = serverUrl(options.server);
  const data = dataFolder(options.data);
  const { notary } = await contactNotary(server, data);
  checkWritable(`${out}.proof`);
  await checkClock({ url: server });
  const identity = await openIdentity(options, { data, server, notary }, output);
  const after = await notary.newestCheckpoint();

  await composeRedacted({ path, all, header, chosen, redacted, changed, isWanted: isChosen(choice) }, out);
  try {
    const { digest } = await hashFile(out);
    const contentType = mediaType(out) ?? "video/mp4";
    const statement = await signDigest(digest, { identity, ...(after && { after }) }, { contentType });
    const source = { bytes: proofOfPart(proof, chosen) };
    const own = parseProofFile(statement);
    const segments = await findSegments(encodeProofFile({ ...own, receipts: [], source }), out, digest);
    const original = new Set(segments?.parts?.map(({ channel }) => channel));
    const isAllThere = segmentsOf(chosen).every(({ channel }) => channel === undefined || original.has(channel));
    if (segments === undefined || !isAllThere)
      throw new AttestryError(
        "USAGE_FILE",
        `The channels of ${path} cannot be combined with others: its fragments depend on their offsets.`,
      );
    const registered = parseProofFile((await registerOne(identity, notary, statement)).proof);
    const receipts = registered.receipts.map((receipt) => withTreeEvidence(receipt, {}));
    writeFileWhole(`${out}.proof`, encodeProofFile({ ...registered, receipts, source }));
    output.line(`${output.style("green", "✓")} ${plain(path)}, ${plain(redacted)} → ${plain(out)}`);
    output.line(plain(describeRedacted(segments, proof.statement.subject, identity.issuer)));
    const { parts, altered } = segments;
    output.value({
      recording: path,
      part: out,
      proof: `${out}.proof`,
      unit: "seconds",
      original: parts,
      changed: altered,
    });
    return 0;
  } catch (error) {
    rmSync(out, { force: true }); // without its proof the file proves nothing
    throw error;
  }
}

/** @throws USAGE when the recording's tracks were not signed separately */
function apartOf(
  recording: Recording,
  { header, from, to, without }: Choice,
  path: string,
  redacted: string,
): SegmentMark {
  const isApart = segmentsOf(recording).some(({ channel }) => channel !== undefined);
  if (header === undefined || !isApart || startOf(recording).unit === "bytes") {
    const why = `The tracks of ${path} were not signed apart (attestry record --channels), so none is original beside a changed one.`;
    throw new AttestryError("USAGE", `${why} Notarize the redacted file by itself: attestry notarize ${redacted}`);
  }
  if ([from, to, ...without.flat()].some((position) => position?.unit === "bytes"))
    throw new AttestryError("USAGE", "With --redacted, positions are times like 10s or 1:30.");
  return header;
}

/** @throws USAGE */
function positionOf(option: string, text: string | undefined): Position | undefined {
  if (text === undefined) return undefined;
  const position = parsePosition(text);
  if (position !== undefined) return position;
  throw new AttestryError("USAGE", `${option} takes a time like 10s or 1:30, or bytes like 64k, not "${text}".`);
}

/** @throws USAGE */
function rangeOf(text: string): readonly [Position, Position] {
  const [first, last, ...more] = text.split("-").map(parsePosition);
  if (first !== undefined && last !== undefined && more.length === 0 && first.value < last.value) return [first, last];
  throw new AttestryError("USAGE", `--without takes two positions like 10s-20s or 1:10-1:20, not "${text}".`);
}

/** @throws USAGE */
function channelsOf(option: string, text: string | undefined): readonly number[] | undefined {
  if (text === undefined) return undefined;
  if (/^\d{1,3}(,\d{1,3})*$/.test(text)) return text.split(",").map(Number);
  throw new AttestryError("USAGE", `${option} takes numbers like 1,3, not "${text}".`);
}

function proofOfPart({ statement, evidence, receipts, later }: ProofFile, recording: Recording): Uint8Array {
  const given = receipts.map((receipt) => withTreeEvidence(receipt, {}));
  return encodeProofFile({ statement, evidence, receipts: given, later, recording });
}
