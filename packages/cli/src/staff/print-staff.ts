/** What `attestry staff` prints. */
import type { RulesChange, StaffInvitation, StaffMember, StaffOffice } from "@attestry/core/client";
import { describeNeed, listNeededOffices } from "@attestry/core/internal/staff-client";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import type { ExitCode } from "../command.ts";
import { warnOfSoleHolders } from "../register/sole-holder-warning.ts";
import { type Output, sanitize } from "../terminal/output.ts";

const officeStates: Readonly<Record<StaffOffice["state"], string>> = {
  held: "holds the position",
  joining: "proposed; awaits approval",
  leaving: "removal proposed; awaits approval",
  stale: "a revoked passkey still holds it, and no removal is proposed (attestry staff dismiss)",
};

export function printInvitation(invitation: StaffInvitation, output: Output): ExitCode {
  const { link, expiresAt, person } = invitation;
  output.printJson(invitation);
  output.line(`Give this link to ${sanitize(person.name)} alone. It works once, until ${sanitize(expiresAt)}:`);
  output.line(`\n  ${sanitize(link)}\n`);
  if (new URL(link).hostname === "localhost")
    output.line("It opens only on the server's own machine. For other devices, give the server --public-url first.");
  return 0;
}

/** @param before the person before a change, to tell what it has ended */
export function printMember(person: StaffMember, output: Output, before: StaffMember = person): void {
  const { id, name, state, roles, expiresAt, leftAt } = person;
  const states = {
    active: person.provider === undefined ? "has a passkey" : "uses single sign-on",
    invited: `invited until ${expiresAt}`,
    expired: "needs a new link",
    left: `left ${leftAt}`,
  };
  output.line(sanitize(`${name || id}: ${roles.join(", ") || "no role"} (${states[state]})`));
  printGivenOut(person, output, before);
  if (person.state === "left" && person.invitedPeople !== undefined)
    output.line(sanitize(`  let in, and still here; check that you know them: ${person.invitedPeople.join(", ")}`));
  const withdrawnKeys = person.state === "left" && before !== person ? before.keys : [];
  if (withdrawnKeys.length > 0) output.line(sanitize(`  revoked keys: ${withdrawnKeys.join(", ")}`));
  printOffices(person, output);
}

type GrantKind = StaffMember["givenOut"][number]["kind"];

/** Whether the administrator chooses if it ends. */
export const isKeepable = (kind: GrantKind): boolean => kind !== "invitation" && kind !== "enrollment-code";

/** @param before the person before a change, to tell what it has ended */
export function printGivenOut({ givenOut, tokens }: StaffMember, output: Output, before: StaffMember): void {
  const describe = ({ kind, id, name, madeAt }: StaffMember["givenOut"][number]): string =>
    [kind.replace("-", " "), name, isKeepable(kind) ? `(${id}, created ${formatZonedTime(madeAt)})` : ""]
      .filter(Boolean)
      .join(" ");
  const endedTokens = before.tokens.filter((token) => !tokens.includes(token));
  if (endedTokens.length > 0) output.line(sanitize(`  revoked tokens: ${endedTokens.join(", ")}`));
  for (const grant of before.givenOut) {
    const isToken = grant.kind === "token" || grant.kind === "certificate";
    if (!isToken && !givenOut.some(({ id }) => id === grant.id)) output.line(sanitize(`  revoked: ${describe(grant)}`));
  }
  for (const grant of givenOut) {
    const workingState = grant.isTakenOver ? "taken over, and works" : "given out, and works";
    const state = grant.lostRoles
      ? `lacks ${grant.lostRoles.join(", ")} until you run attestry token take-over`
      : workingState;
    output.line(sanitize(`  ${state}: ${describe(grant)}`));
    if (grant.ownerExpiresAt !== undefined && !grant.lostRoles)
      output.line(
        sanitize(
          `    It stops when its owner expires, on ${formatZonedTime(grant.ownerExpiresAt)}. Have a person take it over, under Roles and tokens.`,
        ),
      );
  }
}

export function printOffices({ party, offices }: StaffMember, output: Output): void {
  for (const { register, office, state } of offices)
    output.line(sanitize(`  ${register}, ${office}: ${officeStates[state]}`));
  for (const office of listNeededOffices(offices)) {
    const advice =
      office.party === party
        ? "Appoint a second holder while it can sign."
        : "See docs/operate/keys.md#replace-the-passkeys.";
    output.line(sanitize(`  ${describeNeed(office)} ${advice}`));
  }
}

export function printOfficeChange(change: RulesChange, output: Output): ExitCode {
  const { inForce, proposal } = change;
  const { register, version } = inForce;
  const { text: _, ...proposalSummary } = proposal ?? { text: "" };
  output.printJson({ register, version, ...(proposal && { proposal: proposalSummary }) });
  if (proposal === undefined)
    output.line(`Done. Version ${version} of the rules of ${sanitize(register)} is in force.`);
  else if (proposal.ledgerWait !== undefined) output.line(sanitize(`Proposed. ${proposal.ledgerWait.message}`));
  else {
    const missing = proposal.missing.map(({ as }) => as).join(", ");
    output.line(sanitize(`Proposed. Still to approve, by ${formatZonedTime(proposal.until)}: ${missing}.`));
    output.line("They find it in the portal after signing in, or at /staff/approvals.");
  }
  warnOfSoleHolders(change, output);
  return 0;
}
