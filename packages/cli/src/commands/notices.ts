/** `attestry notices test`: checks that the notary can reach the people on duty. */
import { AttestryError } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp } from "../help.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import {
  type AdministratorOptions,
  addAdministratorOptions,
  requiredTokenOptions,
} from "../settings/administrator-token.ts";
import { serverUrl } from "../settings/cli-settings.ts";
import { sanitize } from "../terminal/output.ts";

const flags = {
  ...serverFlag,
  "--to <address>": "send to this email address instead, to test sending outside the agency",
  "--json": "print one JSON object with ok and results",
};

type Options = OptionsOf<typeof flags> & AdministratorOptions;

export function configure(command: Command): void {
  command.description(
    "The server notifies the staff on duty when stored data differs from its log, or a check raises a warning. " +
      "Configure this in the notices section of its settings (docs/operate/operate.md#send-notices-by-email-or-webhook).",
  );
  const testCommand = addAdministratorOptions(command.command("test")).description(
    "Makes the server read those settings again, and send a test notice.",
  );
  addOptions(testCommand, flags);
  addExamplesHelp(testCommand, { "attestry notices test": "sends a test notice by email and to the webhook" });
  addExitCodesHelp(testCommand, "0 every receiver accepted it · 1 one did not");
  setAction<Options>(testCommand, sendTest);
}

async function sendTest({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const access = createAccessClient({
    url: serverUrl(options.server),
    checkVersion: true,
    ...requiredTokenOptions(options),
  });
  const results = await access.sendTestNotice(options.to);
  if (results.length === 0)
    throw new AttestryError(
      "USAGE",
      "No one is notified: fill in notices in the server's settings.yaml (docs/operate/operate.md#send-notices-by-email-or-webhook).",
    );
  const ok = results.every(({ problem }) => problem === undefined);
  output.printJson({ ok, results });
  for (const { channel, problem, recipients } of results) {
    for (const { address, isAccepted, status } of recipients ?? [])
      if (isAccepted) output.line(sanitize(`✓ The email was accepted for ${address} (${status}).`));
    if (problem !== undefined) output.line(sanitize(`✗ ${problem}`));
    else if (recipients === undefined) output.line(sanitize(`✓ The ${channel} was accepted.`));
  }
  return ok ? 0 : 1;
}
