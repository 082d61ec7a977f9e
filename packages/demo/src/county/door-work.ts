/** The work that waits behind each of the tour's doors. */
import type { DemoContext } from "../stage/demo-context.ts";
import type { DoorName, DoorWork } from "../stage/office-protocol.ts";
import { reportDevices } from "./county-devices.ts";

/**
 * Waits until the office is filled. If the door's last work is finished, new work arrives. Calls must not overlap.
 * @throws why the office could not be filled; UNAVAILABLE_SERVER while the notary is stopped
 */
export async function findDoorWork(context: DemoContext, door: DoorName): Promise<DoorWork> {
  await context.office.waitUntilFilled();
  // The modules that draw papers are slow to load, and the tour's first screen does not need them.
  switch (door) {
    case "citizen":
      return findSale(context, "maria");
    case "clerk":
      await (await import("./fill-recorder.ts")).recordMorningIfMissing(context);
      return findSale(context, "registrar");
    case "custodian": {
      const { number } = (await import("./fill-cases.ts")).crashCase;
      return { path: `/vault/cases?number=${number}`, subject: number };
    }
    case "auditor":
      await reportDevices(context);
      return { path: "/admin/audit", subject: "" };
  }
}

async function findSale(context: DemoContext, lastSigner: "maria" | "registrar"): Promise<DoorWork> {
  const { application, parcel } = await (await import("./lot-sales.ts")).findWaitingSale(context, lastSigner);
  return { path: `/registers/land/applications/${application}`, subject: parcel.address };
}
