/** The sheriff's evidence: a crash with its videos, a redacted copy and a disclosure, and two smaller cases. */
import { randomBytes } from "node:crypto";
import { copyFileSync, readFileSync } from "node:fs";
import type { Recipe } from "@attestry/core";
import { createVaultClient, type HttpOptions, type Notes, type VaultClient } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import type { DemoContext } from "../stage/demo-context.ts";
import { hasFfmpeg } from "../stage/find-missing-tools.ts";
import { type DeviceRole, deviceNames, evidenceClass, recordOnDevice } from "./county-devices.ts";
import { recordRoute } from "./device-routes.ts";
import { signIn } from "./passkeys.ts";
import { storePaper } from "./store-paper.ts";
import { waitForMail } from "./wait-for-mail.ts";

interface CountyCase extends Required<Pick<Notes, "title" | "officer">> {
  readonly number: string;
  readonly report: string;
}

export const crashCase: CountyCase = {
  number: "SO-1187",
  title: "Hit and run on Maple Street",
  officer: "Deputy Carla Nunez",
  report:
    "At 14:32 a red car left the road on Maple Street, struck a mailbox, and drove on. The driver is 17 years old.",
};
const theftCase: CountyCase = {
  number: "SO-1179",
  title: "Tools stolen from a building site",
  officer: "Deputy Owen Pratt",
  report: "Two saws and a generator were taken overnight from a locked trailer on Quarry Road.",
};
const closedCase: CountyCase = {
  number: "SO-1142",
  title: "Lost bicycle, returned",
  officer: "Deputy Owen Pratt",
  report: "A green bicycle was found at the east bridge, and given back to its owner.",
};

/** Drawn by `samples/make-video.ts`. */
const secondVideoUrl = new URL("../../samples/second-camera.mp4", import.meta.url);
const thumbnailUrls = {
  camera: new URL("../../samples/body-camera.jpg", import.meta.url),
  secondCamera: new URL("../../samples/second-camera.jpg", import.meta.url),
};
const videoSeconds = { camera: 20, secondCamera: 6 };

const driverMoments = [
  [8.4, 0, 0.65],
  [8.86, 0, 0.635],
  [9.8, 0.38, 0.535],
  [10.9, 0.82, 0.645],
] as const;
/** A box follows the red car's windows. */
const coverDriver: Recipe = {
  boxes: [
    {
      reason: "The driver is a minor",
      from: 8.4,
      to: 11.4,
      moments: driverMoments.map(([at, x, y]) => ({ at, x, y, width: 0.18, height: 0.13 })),
    },
  ],
  mutes: [],
};
/** Without ffmpeg no picture can be changed, but the seconds that show the driver can be left out. */
const leaveOutDriver: Recipe = { boxes: [], mutes: [], without: [{ from: 8, to: 12 }] };

/** The tour's chapter on the video has recorded the first camera. */
export async function recordMoreEvidence(context: DemoContext): Promise<void> {
  copyFileSync(secondVideoUrl, context.resolvePath("files/second-camera.mp4"));
  await recordOnDevice(context, "secondCamera", "files/second-camera.mp4", "1s");
  await recordRoute(context, "bus");
}

export async function fileSmallCases(context: DemoContext): Promise<void> {
  const custodian = await signIn(context, "custodian");
  for (const countyCase of [closedCase, theftCase]) await openCase(context, custodian, countyCase);
  await createVaultClient(custodian).setCase(closedCase.number, { isOpen: false, purpose: "Nothing more to do" });
}

/** The second camera's video comes in after the disclosure, and so still waits for the custodian. */
export async function fileCrashCase(context: DemoContext): Promise<void> {
  const custodian = await signIn(context, "custodian");
  const vault = createVaultClient(custodian);
  const { number } = crashCase;
  const report = await openCase(context, custodian, crashCase);
  await fileRecording(vault, "bus", "Route of bus 9, which passed the scene");
  const video = await fileRecording(vault, "camera", "The crash, from the sidewalk");
  const recipe = (await hasFfmpeg()) ? coverDriver : leaveOutDriver;
  const copy = await vault.redact(video, { recipe, purpose: `Disclosure in case ${number}` });
  await vault.setNotes(copy, { title: "The crash, without the driver (redacted)" });
  await vault.addPreview(copy, { thumbnail: readFileSync(thumbnailUrls.camera, "base64") });
  await Array.fromAsync(await vault.read(copy, "Checking the redaction"));
  const address = "nadia.brooks@defender.example.gov";
  await createDisclosureSenderClient(custodian).disclose({
    key: randomBytes(16).toString("hex"),
    exhibits: [copy, report],
    purpose: "Discovery for the defense",
    recipient: "Nadia Brooks, Public Defender",
    address,
    days: 90,
  });
  await waitForMail(context, address, /(\/receive)/);
  await fileRecording(vault, "secondCamera", "The mailbox after the crash");
  await vault.setCase(number, { notes: { notes: "The video of camera 14 came in after the first disclosure." } });
}

/** Returns the id of its report. */
async function openCase(context: DemoContext, custodian: HttpOptions, countyCase: CountyCase): Promise<string> {
  const { number, title, officer, report } = countyCase;
  const vault = createVaultClient(custodian);
  const paper = {
    letterhead: "Larkspur County Sheriff\n(605) 555-0111",
    title: "Incident report",
    paragraphs: [`Case ${number}: ${title}.`, report],
    signer: officer,
  };
  const subject = `report-${number.slice(-4)}`;
  const filing = { subject, fileName: `${subject}.pdf`, purpose: "The deputy's report", recordClass: evidenceClass };
  await vault.setCase(number, { notes: { title, officer } });
  const id = await storePaper(context, custodian, "sheriff", paper, filing);
  await vault.addCase(id, number);
  await vault.setNotes(id, { title: "Incident report", officer });
  return id;
}

/** Files that device's recording in the case of the crash, and returns its id. */
async function fileRecording(vault: VaultClient, device: Exclude<DeviceRole, "drone">, title: string): Promise<string> {
  const [recording] = (await vault.find({ device: deviceNames[device], withoutParts: true })).objects.slice(-1);
  if (recording === undefined) throw new Error(`The vault has no recording of ${deviceNames[device]}.`);
  const { id } = recording;
  await vault.addCase(id, crashCase.number);
  await vault.setNotes(id, { title, officer: crashCase.officer });
  if (device !== "bus")
    await vault.addPreview(id, {
      seconds: videoSeconds[device],
      thumbnail: readFileSync(thumbnailUrls[device], "base64"),
    });
  return id;
}
