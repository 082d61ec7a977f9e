/** What the tour's first screen does not need: the staff, and the work that waits for each door. */
import { createStaffClient } from "@attestry/core/internal/staff-client";
import type { DemoContext } from "../stage/demo-context.ts";
import type { OfficeTask } from "../stage/office-filling.ts";
import { type CharacterRole, characterNames, staffRoles } from "./county-people.ts";
import { signIn } from "./passkeys.ts";

export function listOfficeTasks(context: DemoContext, isNew: boolean): OfficeTask[] {
  return isNew ? [() => hireStaff(context)] : [];
}

async function hireStaff(context: DemoContext): Promise<void> {
  const staff = createStaffClient(context.getAdminConnection());
  for (const [role, roles] of Object.entries(staffRoles) as [CharacterRole, readonly string[]][]) {
    const { link } = await staff.invite(characterNames[role], roles);
    await signIn(context, role, new URL(link).hash.slice(1));
  }
}
