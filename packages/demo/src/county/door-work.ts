/** The work that waits behind each of the tour's doors. */
import type { DemoContext } from "../stage/demo-context.ts";
import type { DoorName, DoorWork } from "../stage/office-protocol.ts";

const paths = { citizen: "/registers/mine", clerk: "/staff", custodian: "/vault/cases", auditor: "/admin/audit" };

/**
 * Waits until the office is filled. If the door's last work is finished, new work arrives. Calls must not overlap.
 * @throws why the office could not be filled; UNAVAILABLE_SERVER while the notary is stopped
 */
export async function findDoorWork(context: DemoContext, door: DoorName): Promise<DoorWork> {
  await context.office.waitUntilFilled();
  return { path: paths[door], subject: "" };
}
