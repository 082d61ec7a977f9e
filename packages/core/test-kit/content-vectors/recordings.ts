/** Vectors of recordings, and of clips by segments and by frames. */
import { clipRecording } from "../../src/frames/index.ts";
import { concatBytes, encodeUtf8, parseProofFile } from "../../src/index.ts";
import { withChangedByte } from "../outcome.ts";
import { contentOf, noise, testRecording } from "../recording.ts";
import { framesOf, signVideo, videoOf } from "../video.ts";
import { type ContentVector, vectorsOf } from "./case.ts";
import { openOffice } from "./office.ts";

/** Seconds 2 to 4. */
async function clipOf(proof: Uint8Array, content: Uint8Array): Promise<{ content: Uint8Array; proof: Uint8Array }> {
  const clip = await clipRecording(parseProofFile(proof), contentOf(content), { from: 2, to: 4 });
  return { content: concatBytes(...(await Array.fromAsync(clip.bytes()))), proof: clip.proof };
}

export async function recordingVectors(): Promise<ContentVector[]> {
  const office = openOffice();
  const { content, recording, head } = testRecording(noise(400), 80);
  const entry = await office.register(content, { subject: "bus-7/log", recording: head });
  const proof = await office.prove(entry, { recording });
  const revoked = await office.prove(entry, { recording, later: [await office.withdraw(entry, "revokes")] });
  const part = await clipOf(proof, content);

  const video = videoOf(framesOf(4));
  const { statement, ...marks } = await signVideo(video);
  const trees = statement.recording && statement.frames && { recording: statement.recording, frames: statement.frames };
  const filmed = await office.register(video, { subject: "bus-7/video", ...trees });
  const ofVideo = await office.prove(filmed, { recording: marks.recording, frames: marks.frames });
  const whole = { fileName: "video.mp4", content: video, proof: ofVideo };
  const clip = { fileName: "clip.mp4", ...(await clipOf(ofVideo, video)) };
  const inFrame = Buffer.from(clip.content).indexOf("mdat") + 40;

  const usual = { feature: "plain", fileName: "sensor.bin", trust: office.trust } as const;
  return [
    ...vectorsOf({ ...usual, kind: "recording", content, proof }, [
      ["whole", "verified"],
      ["of a video", "verified", whole],
      ["with a changed segment", "altered by content", { content: withChangedByte(content, 200) }],
      ["without its last segment", "altered by content", { content: content.subarray(0, 320) }],
      ["revoked", "revoked by later", { feature: "later", proof: revoked }],
    ]),
    ...vectorsOf({ ...usual, kind: "clip", ...part }, [
      ["of two segments", "verified"],
      [
        "with a byte after its segments",
        "altered by content",
        { content: concatBytes(part.content, Uint8Array.of(0)) },
      ],
      ["of a video", "verified", clip],
      ["with a changed frame", "altered by content", { ...clip, content: withChangedByte(clip.content, inFrame) }],
      [
        "with a box after its frames",
        "altered by content",
        { ...clip, content: concatBytes(clip.content, encodeUtf8("\0\0\0\x08udta")) },
      ],
      ["of a revoked recording", "revoked by later", { feature: "later", ...(await clipOf(revoked, content)) }],
    ]),
  ];
}
