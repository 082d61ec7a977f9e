/** `attestry staff`: the people who sign in with passkeys, with their roles and offices. */
import { AttestryError } from "@attestry/core";
import type { StaffMember } from "@attestry/core/client";
import { createStaffClient, type OfficeChange, type StaffClient } from "@attestry/core/internal/staff-client";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { type AdministratorOptions, addClientOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import { parseWholeNumber, rethrowRefusalAsUsageError } from "../settings/cli-settings.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { askAboutLostRoles, askAboutTheft, askIfUrgent, askWhichTokensStay } from "../staff/ask-about-change.ts";
import { findMember } from "../staff/find-member.ts";
import {
  isKeepable,
  printGivenOut,
  printInvitation,
  printMember,
  printOfficeChange,
  printOffices,
} from "../staff/print-staff.ts";
import type { Output } from "../terminal/output.ts";
import { isInteractive } from "../terminal/prompts.ts";

interface Options extends AdministratorOptions {
  readonly server?: string;
  readonly role?: readonly string[];
  readonly none?: boolean;
  readonly all?: boolean;
  readonly days: string;
  readonly end?: boolean;
  readonly keep?: readonly string[];
  readonly now?: boolean;
  readonly requireSuccessor?: boolean;
  readonly recover?: boolean;
}

const rolesHelp =
  "reader, creator, custodian, administrator, auditor, registrar; the last two also for one register, as registrar:land; reader and custodian also for one case, as reader:2026-1187";

export function configure(command: Command): void {
  command.description(
    "Staff sign in to the portal, and sign their approvals, with a passkey. Every change is recorded in the log. " +
      "You can also manage staff in the portal, under Administration > People.",
  );
  const addCommand = (name: string, description: string, examples: Readonly<Record<string, string>>): Command => {
    const subcommand = addClientOptions(command.command(name).description(description));
    addExamplesHelp(subcommand, examples);
    return subcommand;
  };
  const personHelp = "their name, or a unique part of it";
  const daysOption = ["--days <n>", "how long the link works, at most 30", "7"] as const;
  const endOption = ["--end", "also revoke the tokens and disclosure links that they issued"] as const;
  const keepOption = ["--keep <id...>", "revoke all of those except these, by id or by a token's name"] as const;

  const inviteCommand = addCommand(
    "invite",
    "Prints a link that a person opens to create their passkey. The link works once.",
    {
      'attestry staff invite "Olga Reyes" --role registrar:land creator':
        "she works in the land register, and stores records",
    },
  );
  inviteCommand
    .argument("<name>", "as colleagues know them")
    .option("--role <role...>", rolesHelp)
    .option(...daysOption);
  setAction<Options>(inviteCommand, async ({ output }, options, name) => {
    const inviting = createClient(options).invite(name as string, options.role ?? [], parseDays(options));
    return printInvitation(await inviting.catch(rethrowRefusalAsUsageError("staff invite")), output);
  });

  const listCommand = addCommand("list", "Lists the staff, with their roles and positions.", {
    "attestry staff list": "who works here",
  });
  setAction<Options>(listCommand.option("--all", "include those who have left"), ({ output }, options) =>
    listStaff(options, output),
  );

  const rolesCommand = addCommand("roles", "Replaces a person's roles, also in their open sessions.", {
    "attestry staff roles Olga --role registrar administrator": "from now on she has these two",
  });
  rolesCommand
    .argument("<name>", personHelp)
    .option("--role <role...>", rolesHelp)
    .option("--none", "take all roles away")
    .option(...endOption)
    .option(...keepOption);
  setAction<Options>(rolesCommand, ({ output }, options, name) => changeRoles(options, name as string, output));

  const appointCommand = addCommand(
    "appoint",
    "Proposes a person for positions, under the register's rules. Their name becomes public.",
    {
      "attestry staff appoint Olga land officer":
        "takes effect at once for the first officers; later, the current officers must approve it",
      "attestry staff appoint Olga land senior --recover": "she replaces the only senior officer's lost passkey",
    },
  ).option(
    "--recover",
    "replace the revoked passkeys in these positions without their approval; this requires another holder, the recovery key, or 30 days of public notice (docs/operate/keys.md#replace-the-passkeys)",
  );
  const dismissCommand = addCommand("dismiss", "Proposes that a person leaves positions, under the register's rules.", {
    "attestry staff dismiss Olga land officer": "the current officers must approve it",
  });
  for (const [subcommand, direction] of [
    [appointCommand, "joins"],
    [dismissCommand, "leaves"],
  ] as const) {
    subcommand
      .argument("<name>", personHelp)
      .argument("<register>", "land, births, …")
      .argument("<office...>", "officer, senior, …");
    setAction<Options>(subcommand, async ({ output }, options, name, register, offices) => {
      const staffClient = createClient(options);
      const people = await staffClient.list();
      const changes = toOfficeChanges(
        findMember(people, name as string),
        register as string,
        offices as string[],
        direction,
      );
      const changing = options.recover
        ? staffClient.recover(register as string, [
            ...toEndedKeyRemovals(people, register as string, offices as string[]),
            ...changes,
          ])
        : staffClient.appoint(register as string, changes);
      const change = await changing.catch(rethrowRefusalAsUsageError(`staff ${subcommand.name()}`));
      return printOfficeChange(change, output);
    });
  }

  const resetCommand = addCommand(
    "reset",
    "Revokes a lost passkey, ends its sessions, and prints a link for a new one.",
    {
      "attestry staff reset Olga": "her new passkey is then proposed for the positions of the old one",
      "attestry staff reset Olga --end": "the passkey may have been stolen, so her tokens and links are revoked too",
    },
  );
  setAction<Options>(
    resetCommand
      .argument("<name>", personHelp)
      .option(...daysOption)
      .option(...endOption)
      .option(...keepOption),
    async ({ output }, options, name) => {
      const staffClient = createClient(options);
      const lifetimeDays = parseDays(options);
      const member = findMember(await staffClient.list(), name as string);
      const keptIds =
        parseKeptIds(options, member) ?? (isInteractive(output) ? await askAboutTheft(member) : undefined);
      const invitation = await staffClient.resetPasskey(member.id, lifetimeDays, keptIds);
      printInvitation(invitation, output);
      printGivenOut(invitation.person, output, member);
      printOffices(invitation.person, output);
      return 0;
    },
  );

  const removeCommand = addCommand(
    "remove",
    "Records that a person has left: revokes their sessions, roles, invitations, tokens, disclosure links and enrolled keys, and proposes their removal from each position.",
    {
      'attestry staff remove "Olga Reyes"': "if a proposed removal expires, run it again; kept tokens and links stay",
    },
  );
  addNotesHelp(removeCommand, [
    "On a terminal, it asks which tokens to keep, and whether a needed officer's access must end now. Without a terminal, or with --json, it asks nothing: access ends at once, and everything that --keep does not name is revoked.",
  ]);
  setAction<Options>(
    removeCommand
      .argument("<name>", "their full name")
      .option(
        "--keep <id...>",
        "tokens and disclosure links that keep working, by id or by a token's name; you become the owner of the tokens",
      )
      .option("--end", "revoke all their tokens without asking")
      .option("--now", "end their access without asking, even if a register needs them to approve a successor")
      .option("--require-successor", "change nothing while a register needs them to approve a successor"),
    ({ output }, options, name) => removeMember(options, name as string, output),
  );
}

const parseDays = ({ days }: Options): number => parseWholeNumber(days, "--days", 1, 30);

function createClient(options: Options): StaffClient {
  return createStaffClient({ ...notaryClientOptions(options.server), ...requiredTokenOptions(options) });
}

async function listStaff(options: Options, output: Output): Promise<ExitCode> {
  const isShown = ({ state, offices }: StaffMember): boolean => state !== "left" || offices.length > 0;
  const people = (await createClient(options).list()).filter((member) => options.all === true || isShown(member));
  output.printJson({ people });
  if (people.length === 0) output.line('There is no staff yet: attestry staff invite "NAME" --role administrator');
  for (const member of people) printMember(member, output);
  return 0;
}

async function changeRoles(options: Options, name: string, output: Output): Promise<ExitCode> {
  if ((options.role === undefined) !== (options.none === true))
    throw new AttestryError("USAGE", "Give either all their roles with --role, or --none.");
  const staffClient = createClient(options);
  const member = findMember(await staffClient.list(), name);
  const roles = options.role ?? [];
  const keptIds =
    parseKeptIds(options, member) ?? (isInteractive(output) ? await askAboutLostRoles(member, roles) : undefined);
  const updatedMember = await staffClient
    .setRoles(member.id, roles, keptIds)
    .catch(rethrowRefusalAsUsageError("staff roles"));
  output.printJson(updatedMember);
  printMember(updatedMember, output, member);
  return 0;
}

async function removeMember(options: Options, name: string, output: Output): Promise<ExitCode> {
  if (options.now && options.requireSuccessor)
    throw new AttestryError("USAGE", "Give either --now or --require-successor.");
  const staffClient = createClient(options);
  const member = findMember(await staffClient.list(), name, { isExact: true });
  const givenIds = parseKeptIds(options, member);
  const isAsking = isInteractive(output) && member.state !== "left";
  const requiresSuccessor =
    options.requireSuccessor ?? (isAsking && !options.now && !(await askIfUrgent(member, output)));
  const keptIds = givenIds ?? (isAsking ? await askWhichTokensStay(member) : undefined);
  const formerMember = await staffClient.remove(member.id, keptIds, { requiresSuccessor });
  const endedTokens = member.tokens.filter((token) => !formerMember.tokens.includes(token));
  output.printJson({ ...formerMember, endedTokens, withdrawnKeys: member.keys });
  printMember(formerMember, output, member);
  output.line("If they keep a key that was not enrolled for them by name, revoke it too: attestry issuer list");
  return formerMember.offices.some(({ state }) => state === "stale") ? 1 : 0;
}

/** @throws USAGE */
function toOfficeChanges(
  person: StaffMember,
  register: string,
  offices: readonly string[],
  direction: OfficeChange["how"],
): OfficeChange[] {
  const { name, party } = person;
  return offices.flatMap((office) => {
    if (direction === "joins" && party !== undefined) return [{ office, party, how: direction }];
    if (direction === "joins")
      throw new AttestryError("USAGE", `${name} has no passkey. They create one with their link.`);
    const heldOffices = person.offices.filter(
      (appointment) =>
        appointment.register === register && appointment.office === office && appointment.state !== "joining",
    );
    if (heldOffices.length > 0)
      return heldOffices.map((appointment): OfficeChange => ({ office, party: appointment.party, how: direction }));
    throw new AttestryError("USAGE", `${name} is not ${office} of "${register}". See: attestry staff list`);
  });
}

/** Undefined leaves the choice to the notary. @throws USAGE */
function parseKeptIds({ end, keep }: Options, { name, givenOut }: StaffMember): string[] | undefined {
  if (keep === undefined) return end ? [] : undefined;
  return keep.map((text) => {
    const grant = givenOut.find(
      ({ kind, id, name }) => isKeepable(kind) && (id === text || (kind !== "disclosure-link" && name === text)),
    );
    if (grant !== undefined) return grant.id;
    throw new AttestryError("USAGE", `${name} has no token or disclosure link "${text}". See: attestry staff list`);
  });
}

function toEndedKeyRemovals(
  people: readonly StaffMember[],
  register: string,
  offices: readonly string[],
): OfficeChange[] {
  return people.flatMap((person) =>
    person.offices
      .filter(
        (seat) =>
          seat.register === register &&
          offices.includes(seat.office) &&
          seat.party !== person.party &&
          seat.state !== "joining",
      )
      .map(({ office, party }): OfficeChange => ({ office, party, how: "leaves" })),
  );
}
