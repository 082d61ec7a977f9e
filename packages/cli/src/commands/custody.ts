/** `attestry custody`: who did what to a vault object, when and why, with each event checked against the log. */

import { type CheckedEvent, type CustodyProblem, checkCustody, emptyTrust, encodeHex } from "@attestry/core";
import { createVaultClient, trustedLog } from "@attestry/core/client";
import { vaultActionOf } from "@attestry/core/internal/orders";
import { formatIsoTime } from "@attestry/core/internal/report";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp } from "../help.ts";
import { type AdministratorOptions, addClientOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { resolveObjectRef } from "../settings/object-ref.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { type Output, sanitize } from "../terminal/output.ts";

interface Options extends AdministratorOptions {
  readonly server?: string;
}

export function configure(command: Command): void {
  command
    .description(
      "Prints who stored, read, exported, held, released or erased a record, when, and for what purpose, and checks each event: " +
        "its hash must be in the log, signed by the server's own key. Requires a token with the role custodian or auditor.\n\n" +
        "Only attestry audit, which reads the whole log, can detect that the newest events are missing.",
    )
    .argument("<what>", "a file, its proof, its SHA-256 hash, or an object's id");
  addClientOptions(command, "print one JSON object with the events");
  addExamplesHelp(command, {
    "attestry custody deed.pdf": "of every stored object with this file's content",
    "attestry custody deed.pdf.proof --json": "by its proof, when the file is gone; for a script",
  });
  addExitCodesHelp(command, "0 all events are valid · 1 one is not, or there is no such record · 3 unknown");
  setAction(command, showCustody);
}

async function showCustody({ output }: CommandContext, options: Options, target: string): Promise<ExitCode> {
  const server = serverUrl(options.server);
  const tokenOptions = requiredTokenOptions(options, "a token with the role custodian or auditor");
  const ref = await resolveObjectRef(target);
  const { notary, status, pins } = await contactNotary(server, dataFolder(options.data));
  const { origin } = status;
  const listing = await createVaultClient({ ...notaryClientOptions(server), ...tokenOptions }).custody(ref);
  const trust = { ...emptyTrust, logs: [trustedLog(pins.find(origin) ?? status, "the log's pinned keys")] };
  const checkedEvents = await checkCustody(ref, listing, { notary, trust, origin });
  output.printJson({ issuer: listing.issuer, events: checkedEvents.map(toJson) });
  printCustody(checkedEvents, output);
  if (checkedEvents.some(({ status: eventStatus }) => eventStatus === "broken")) return 1;
  return checkedEvents.some(({ status: eventStatus }) => eventStatus === "unknown") ? 3 : 0;
}

/** A message for each problem. It is used when the event has no summary from the verification of its proof. */
const problemMessages: Readonly<Record<CustodyProblem, string>> = {
  malformed: "It is not a custody event.",
  another_object: "It belongs to another object.",
  gap: "Earlier events of the object are missing.",
  order: "It is repeated, or out of order.",
  edited: "It was edited: the log has another hash in that entry.",
  proof: "Its proof is not valid.",
  another_entry: "Its proof is of another entry.",
  another_signer:
    "Its entry is not signed by the server's own key of that time. If that key was replaced, attestry audit says what is missing.",
  another_statement: "Its entry is not a statement about this event.",
  open: "Its proof is incomplete.",
};

function problemOf({ problem, summary }: CheckedEvent): string | undefined {
  return problem && (summary ?? problemMessages[problem]);
}

function toJson(checkedEvent: CheckedEvent): object {
  const problem = problemOf(checkedEvent);
  return { ...checkedEvent.given, status: checkedEvent.status, ...(problem === undefined ? {} : { problem }) };
}

function printCustody(checkedEvents: readonly CheckedEvent[], output: Output): void {
  for (const [objectId, events] of Map.groupBy(
    checkedEvents,
    ({ event, given: listedEvent }) => event?.objectId ?? listedEvent.objectId,
  )) {
    const [first] = events;
    output.line(output.style("bold", `object ${sanitize(objectId)}`));
    if (first?.event !== undefined) {
      output.line(`  record      ${sanitize(first.event.subject)}`);
      output.line(`  SHA-256     ${encodeHex(first.event.contentHash)}`);
    }
    for (const event of events) printEvent(event, output);
  }
  const brokenCount = checkedEvents.filter(({ status }) => status === "broken").length;
  if (brokenCount > 0)
    output.line(output.style(["red", "bold"], `✗ ${brokenCount} of ${checkedEvents.length} events are not valid.`));
  else if (checkedEvents.some(({ status }) => status === "unknown"))
    output.line("? Some events cannot be checked yet.");
  else output.line(`${output.style("green", "✓")} All ${checkedEvents.length} events match the log.`);
}

function printEvent(checkedEvent: CheckedEvent, output: Output): void {
  const { given: listedEvent, event, status } = checkedEvent;
  const problem = problemOf(checkedEvent);
  const [colour, symbol] = ({ holds: ["green", "✓"], broken: ["red", "✗"], unknown: ["yellow", "?"] } as const)[status];
  const {
    time,
    action: eventAction,
    who: actor,
    purpose,
  } = event ?? { ...listedEvent, time: Date.parse(listedEvent.time) / 1000 };
  const orderText = event !== undefined && "order" in event ? `, order ${event.order}` : "";
  const classText = event?.action === "reclassified" ? `, as ${event.recordClass}` : "";
  const recipientText = event !== undefined && "recipient" in event ? `, to ${event.recipient}` : "";
  const line = `${formatIsoTime(time)}  ${((event && vaultActionOf(event)) ?? eventAction).padEnd(12)} by ${actor}: ${purpose}${recipientText}${orderText}${classText} (entry ${listedEvent.entryIndex})`;
  output.line(`  ${output.style(colour, symbol)} ${sanitize(line)}`);
  if (problem !== undefined) output.line(`      ${sanitize(problem)}`);
}
