/**
 * Finds the signature that a camera or an authoring program embedded in a file. It is reported beside the verdict and
 * does not affect it: the recording's own proof says whether the file is as it was registered.
 */

import { boxHeader, readHeader } from "../boxes.ts";
import type { Content } from "../content.ts";
import { checkCredentials } from "./c2pa/credentials.ts";
import { checkOnvif, type OnvifResult } from "./onvif.ts";
import { type CameraOptions, type CameraSignature, describeSigner } from "./report.ts";
import { readVideo } from "./video.ts";

/** Undefined when the content is neither MP4 nor JPEG, or nothing in it is signed. Reads all of a file that is signed. */
export async function findCameraSignature(
  content: Content,
  options: CameraOptions,
): Promise<CameraSignature | undefined> {
  const head = await content.read(0, Math.min(boxHeader, content.size));
  const video = readHeader(head)?.type === "ftyp" ? await readVideo(content) : undefined;
  const found = video && (await checkOnvif(video));
  if (found === undefined) return checkCredentials(content, options);
  return describe(found, await describeSigner(found.chain, options));
}

function describe(found: OnvifResult, name: string): CameraSignature {
  const standard = "ONVIF Media Signing";
  const { signatures, good, frames, slices, asSigned, missing, added, missingGroups } = found;
  if (good < signatures)
    return {
      standard,
      status: "bad",
      detail: `${signatures - good} of ${signatures} signatures are not valid. ${name}`,
    };
  const what = frames === slices ? "frames" : "parts of frames";
  const wrong = [
    missing > 0 && `changed, moved or missing: ${missing}`,
    added > 0 && `put in: ${added}`,
    missingGroups > 0 && `whole groups of frames missing: ${missingGroups}`,
  ].filter((one) => one !== false);
  const others = slices - asSigned;
  const rest = others > 0 ? " The others come before its first signature or after its last." : "";
  const told = `${asSigned} of ${slices} ${what} are as the camera signed them`;
  return wrong.length > 0
    ? { standard, status: "bad", detail: `${told}; ${wrong.join("; ")}. ${name}` }
    : { standard, status: "good", detail: `${told}.${rest} ${name}` };
}
