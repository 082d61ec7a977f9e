/** The questions that `attestry staff` asks on a terminal before it does what cannot be undone. Scripts are never asked. */
import { AttestryError } from "@attestry/core";
import type { StaffMember } from "@attestry/core/client";
import { describeNeed, listOfficesNeedingSuccessor } from "@attestry/core/internal/staff-client";
import { type Output, sanitize } from "../terminal/output.ts";
import { askYesOrNo } from "../terminal/prompts.ts";

const listOwnGrants = ({ givenOut }: StaffMember, ...kinds: readonly string[]): StaffMember["givenOut"] =>
  givenOut.filter(({ kind, isTakenOver }) => kinds.includes(kind) && !isTakenOver);

/** False if no register needs the person. @throws POLICY_LOCK_OUT if one does, and the answer is no */
export async function askIfUrgent(member: StaffMember, output: Output): Promise<boolean> {
  const offices = listOfficesNeedingSuccessor(member);
  if (offices.length === 0) return false;
  for (const office of offices) output.note(sanitize(describeNeed(office)));
  if (await askYesOrNo("Must their access end now, before a successor holds the position?")) return true;
  throw new AttestryError("POLICY_LOCK_OUT", "Nothing was changed. Appoint a successor first: attestry staff appoint");
}

/** Returns the ids of the tokens to keep. */
export async function askWhichTokensStay(member: StaffMember): Promise<string[]> {
  const keptIds: string[] = [];
  for (const { id, kind, name } of listOwnGrants(member, "token", "certificate"))
    if (
      await askYesOrNo(
        `Keep the ${kind} "${name}" working, for anyone who has a copy? Otherwise it is revoked permanently.`,
      )
    )
      keptIds.push(id);
  return keptIds;
}

/** Returns the ids to keep, which include all disclosure links; undefined if no role is lost. */
export async function askAboutLostRoles(member: StaffMember, roles: readonly string[]): Promise<string[] | undefined> {
  if (member.roles.every((role) => roles.includes(role))) return undefined;
  return [...(await askWhichTokensStay(member)), ...listOwnGrants(member, "disclosure-link").map(({ id }) => id)];
}

/** Returns the ids to keep; undefined if nothing ends. */
export async function askAboutTheft(member: StaffMember): Promise<string[] | undefined> {
  if (member.state !== "active" || listOwnGrants(member, "token", "certificate", "disclosure-link").length === 0)
    return undefined;
  const question =
    "Could the passkey have been stolen? Then their disclosure links are revoked, and you choose which tokens to revoke.";
  return (await askYesOrNo(question)) ? askWhichTokensStay(member) : undefined;
}
