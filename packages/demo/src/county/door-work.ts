/** The work that waits behind each of the tour's doors. */
import type { DemoContext } from "../stage/demo-context.ts";
import type { DoorName, DoorWork } from "../stage/office-protocol.ts";
import { reportDevices } from "./county-devices.ts";
import { crashCase } from "./fill-cases.ts";
import { recordMorningIfMissing } from "./fill-recorder.ts";
import { findWaitingSale } from "./lot-sales.ts";
import { feedName, findSwappedImage } from "./nightly-export.ts";

/**
 * Waits until the office is filled. If the door's last work is finished, new work arrives. Calls must not overlap.
 * @throws why the office could not be filled; UNAVAILABLE_SERVER while the notary is stopped
 */
export async function findDoorWork(context: DemoContext, door: DoorName): Promise<DoorWork> {
  await context.office.waitUntilFilled();
  switch (door) {
    case "citizen":
      return findSale(context, "maria");
    case "clerk":
      await recordMorningIfMissing(context);
      return findSale(context, "registrar");
    case "deputy":
      return { path: `/staff/feeds/${feedName}`, subject: await findSwappedImage(context) };
    case "custodian":
      return { path: `/vault/cases?number=${crashCase.number}`, subject: crashCase.number };
    case "auditor":
      await reportDevices(context);
      return { path: "/admin/audit", subject: "" };
  }
}

async function findSale(context: DemoContext, lastSigner: "maria" | "registrar"): Promise<DoorWork> {
  const { application, parcel } = await findWaitingSale(context, lastSigner);
  return { path: `/registers/land/applications/${application}`, subject: parcel.address };
}
