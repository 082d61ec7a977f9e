/** `attestry register appoint`: changes a register's office holders. */
import { existsSync } from "node:fs";
import { AttestryError, tidyText } from "@attestry/core";
import { parseProposal } from "@attestry/core/internal/proposal";
import { parseRules, type RegisterParty } from "@attestry/core/register";
import type { Command } from "commander";
import { setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { sanitize } from "../terminal/output.ts";
import { parseParty } from "./parse-party.ts";
import { printProposal, withoutText } from "./print-proposal.ts";
import { addRegisterOptions, createRoleClient, type RegisterOptions } from "./register-client.ts";
import { adminTokenDescription, checkAmendable } from "./rules-command.ts";
import { warnOfSoleHolders } from "./sole-holder-warning.ts";

export function addAppoint(command: Command): void {
  const appointCommand = addAdministratorOptions(addRegisterOptions(command.command("appoint")));
  appointCommand.argument(
    "<office>",
    "officer, senior, …; or several positions at once, as position=key or position=key=name",
  );
  appointCommand.argument("[key...]", "public keys of all holders of that position");
  appointCommand.description(
    "Appoints the holders of a position, replacing the current ones. Requires an administrator. Once the approving positions " +
      "named in the rules are filled, it also requires approval from their holders.",
  );
  addExamplesHelp(appointCommand, {
    "attestry register appoint land officer=ana.pem officer=ben.pem senior=eva.pem court=judge.pem":
      "the first officers",
    "attestry register appoint births 'clerk=olga.pem=Olga Reyes'": "with the public name that certificates print",
    "attestry register appoint land officer ana.pem carl.pem":
      "from now on Ana and Carl; the holders of other positions approve it",
  });
  setAction<RegisterOptions>(appointCommand, async ({ output }, options, register, office, keys) => {
    const { officials, names } = readOfficials([office as string, ...(keys as readonly string[])]);
    const client = createRoleClient(options, adminTokenDescription);
    const currentRules = parseRules((await client.rules(register as string)).text);
    checkAmendable({ amend: currentRules.amend, officials: { ...currentRules.officials, ...officials } }, output);
    const change = await client.proposeOfficials(register as string, officials, names);
    const proposal = change.proposal && parseProposal(change.proposal, change.inForce.text);
    warnOfSoleHolders(change, output);
    const [firstOffice, ...otherOffices] = Object.entries(officials);
    const name = firstOffice?.[0] ?? "";
    const parties = firstOffice?.[1] ?? [];
    output.printJson({
      ...(otherOffices.length === 0 ? { office: name, parties } : { officials }),
      rules: change.inForce.hash,
      ...(proposal && { proposal: withoutText(proposal) }),
    });
    if (proposal !== undefined) return printProposal(register as string, proposal, output);
    for (const [officeName, holders] of Object.entries(officials))
      output.line(
        `The position ${sanitize(officeName)} is now held by: ${holders.length === 1 ? "1 key" : `${holders.length} keys`}.`,
      );
    return 0;
  });
}

/**
 * Parses arguments such as `officer a.pem b.pem`, or `officer=a.pem officer=b.pem 'senior=c.pem=Carl Berg'`.
 * @throws USAGE
 */
function readOfficials([first = "", ...rest]: readonly string[]): {
  readonly officials: Record<string, RegisterParty[]>;
  readonly names?: Record<RegisterParty, string>;
} {
  const pairPattern = /^[a-z0-9][a-z0-9 -]*=./;
  if (!pairPattern.test(first)) {
    if (rest.length > 0) return { officials: { [first]: rest.map((key) => parseParty(key, "<key>")) } };
    throw new AttestryError("USAGE", `Specify the holders of the position "${first}": one public key or more.`);
  }
  const officials: Record<string, RegisterParty[]> = {};
  const names: Record<RegisterParty, string> = {};
  for (const pair of [first, ...rest]) {
    if (!pairPattern.test(pair))
      throw new AttestryError("USAGE", `Write each as POSITION=KEY, like officer=ana.pem; "${pair}" is not.`);
    const separatorIndex = pair.indexOf("=");
    const office = pair.slice(0, separatorIndex);
    const value = pair.slice(separatorIndex + 1);
    // The name of a file may itself contain "=".
    const [, key = value, name] = existsSync(value) ? [] : (/^([^=]+)=(.+)$/.exec(value) ?? []);
    const party = parseParty(key, office);
    officials[office] = [...(officials[office] ?? []), party];
    if (name !== undefined) names[party] = tidyText(name);
  }
  return { officials, ...(Object.keys(names).length > 0 && { names }) };
}
