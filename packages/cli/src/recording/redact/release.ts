/**
 * Writes a redacted file. The person who redacted it signs it, and its proof embeds the proof of the original
 * recording.
 */
import { rmSync } from "node:fs";
import {
  AttestryError,
  type Content,
  encodeProofFile,
  leafHash,
  type ProofFile,
  parseProofFile,
  type Recording,
  type SegmentsReport,
  type Span,
  segmentsOf,
  startOf,
  withTreeEvidence,
} from "@attestry/core";
import { checkClock } from "@attestry/core/client";
import {
  type Clip,
  type ClipChoice,
  chooseSegments,
  clipRecording,
  proofOfPart,
  tracksOf,
} from "@attestry/core/frames";
import { hashFile } from "../../files/hash-file.ts";
import { mediaType } from "../../files/media-type.ts";
import { checkWritable } from "../../files/writable.ts";
import { writeFileWhole } from "../../files/write-file.ts";
import { registerOne } from "../../notarize/registration.ts";
import { signDigest } from "../../notarize/thumbprint.ts";
import { contactNotary } from "../../settings/contact.ts";
import { type IdentityOptions, openIdentity } from "../../settings/identity.ts";
import { dataFolder, serverUrl } from "../../settings/settings.ts";
import type { Output } from "../../terminal/output.ts";
import { findSegments } from "../../verify/segments.ts";
import { writeNewFile } from "../clip.ts";
import { composeRedacted, countTracks, findChanged } from "./channels.ts";
import { redactSeconds } from "./seconds.ts";
import { chooseChannels, findSurplus } from "./unasked.ts";

export interface Release {
  readonly path: string;
  readonly content: Content;
  readonly proof: ProofFile & { readonly recording: Recording };
  readonly choice: ClipChoice;
  readonly edited: string | undefined;
  readonly changed: readonly number[] | undefined;
  readonly blur: readonly Span[];
  readonly mute: readonly Span[];
  readonly reason: string | undefined;
  readonly out: string;
}

export interface Released {
  readonly segments: SegmentsReport;
  readonly issuer: string;
  /** Undefined if whole channels were replaced. */
  readonly clip: Clip | undefined;
}

/** Writes the file and its proof. Leaves nothing behind if it fails. */
export async function writeRelease(
  release: Release,
  options: IdentityOptions & { readonly server?: string; readonly data?: string },
  output: Output,
): Promise<Released> {
  const { path, proof, out, reason } = release;
  const compose = (await byChannels(release)) ?? bySeconds(release, output);
  const server = serverUrl(options.server);
  const data = dataFolder(options.data);
  const { notary } = await contactNotary(server, data);
  checkWritable(`${out}.proof`);
  await checkClock({ url: server });
  const identity = await openIdentity(options, { data, server, notary }, output);
  const after = await notary.newestCheckpoint();

  const { source, clip } = await compose();
  try {
    const { digest } = await hashFile(out);
    const redaction = { source: leafHash(proof.statement.entry), subject: proof.statement.subject, reason };
    const claims = { contentType: mediaType(out) ?? "video/mp4", redaction };
    const statement = await signDigest(digest, { identity, ...(after && { after }) }, claims);
    const own = { ...parseProofFile(statement), receipts: [], source: { bytes: source } };
    const segments = await findSegments(encodeProofFile(own), out, digest);
    const original = new Set(segments?.parts?.map(({ channel }) => channel));
    const marked = segmentsOf(parseProofFile(source).recording ?? proof.recording);
    if (segments === undefined || !marked.every(({ channel }) => channel === undefined || original.has(channel)))
      throw new AttestryError(
        "USAGE_FILE",
        `The channels of ${path} cannot be combined with others: its fragments depend on their offsets.`,
      );
    if (segments.altered.length === 0)
      throw new AttestryError("USAGE", "None of the seconds to change are in this part of the recording.");
    const registered = parseProofFile((await registerOne(identity, notary, statement)).proof);
    const receipts = registered.receipts.map((receipt) => withTreeEvidence(receipt, {}));
    writeFileWhole(`${out}.proof`, encodeProofFile({ ...registered, receipts, source: own.source }));
    return { segments, issuer: identity.issuer, clip };
  } catch (error) {
    rmSync(out, { force: true }); // without its proof the file proves nothing
    throw error;
  }
}

/** Writes the redacted file, and returns the proof for the parts of it that are original. */
type Compose = () => Promise<{ readonly source: Uint8Array; readonly clip?: Clip }>;

/** @throws USAGE when the recording's frames were not signed */
function bySeconds(release: Release, output: Output): Compose {
  const { path, content, proof, out } = release;
  const { frames } = proof;
  if (frames === undefined) {
    const why = `The frames of ${path} were not signed, so no second of it is original beside a changed one.`;
    throw new AttestryError("USAGE", `${why} Sign the file again with attestry record, and redact it with that proof.`);
  }
  return async () => {
    const note = (text: string): void => output.note(text);
    const tracks = tracksOf(frames);
    const choice = chooseChannels(release.choice, tracks, note);
    const surplus = await findSurplus({ ...release, choice }, note);
    await using redacting = await redactSeconds({ ...release, tracks, surplus, note }, content);
    const clip = await clipRecording(proof, content, choice, redacting);
    await writeNewFile(out, clip.bytes());
    return { source: clip.proof, clip };
  };
}

/**
 * Takes whole channels from the editor's video as they are. Undefined unless the recording's tracks were signed
 * separately, no seconds are named, and some channel stays original.
 */
async function byChannels(release: Release): Promise<Compose | undefined> {
  const { path, content, proof, choice, edited, blur, mute, out } = release;
  const all = proof.recording;
  const channels = new Set(segmentsOf(all).flatMap(({ channel }) => channel ?? []));
  if (edited === undefined || blur.length + mute.length > 0 || channels.size === 0) return undefined;
  const { header } = await chooseSegments(all, content, { unit: "bytes" });
  if (header === undefined || startOf(all).unit === "bytes") return undefined;
  const changed = await findChanged(path, edited, await countTracks(path, header), release.changed);
  const left = [...changed.keys()].find((channel) => choice.channels?.includes(channel) === false);
  if (left !== undefined)
    throw new AttestryError(
      "USAGE",
      `Channel ${left} was changed in ${edited}, and --channels leaves it out. Name it there too.`,
    );
  const kept = (choice.channels ?? [...channels]).filter((channel) => !changed.has(channel));
  if (kept.length === 0) return undefined;
  const { recording: chosen } = await chooseSegments(all, content, { ...choice, channels: kept });
  return async () => {
    await writeNewFile(out, composeRedacted({ content, path, all, header, chosen, redacted: edited, changed, choice }));
    return { source: proofOfPart(proof, { recording: chosen }) };
  };
}
