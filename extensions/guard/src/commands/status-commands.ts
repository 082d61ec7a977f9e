/** `attestry guard status`, `acknowledge` and `retire`: what the notary knows of guards, and what officers tell it. */

import {
  checkText,
  notaryClientOptions,
  type OptionsOf,
  parseWholeNumber,
  required,
  requiredTokenOptions,
  sanitize,
  setAction,
} from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import { createGuardClient, type GuardClient, type GuardState } from "@attestry/core/client";
import type { Command } from "commander";
import { formatGuardLines } from "./format-guard-status.ts";
import { addGuardCommand, type GuardOptions, nameArgument } from "./guard-options.ts";

function createClient(options: GuardOptions, roles: string): GuardClient {
  return createGuardClient({
    ...notaryClientOptions(options.server),
    ...requiredTokenOptions(options, `a token with the role ${roles}`),
  });
}

/** @throws NOT_FOUND */
function findGuardsByName(guards: readonly GuardState[], name: string): GuardState[] {
  const matches = guards.filter((guard) => guard.name === name);
  if (matches.length > 0) return matches;
  throw new AttestryError(
    "NOT_FOUND",
    `No guard ${name} has reported to this server. List them: attestry guard status`,
  );
}

const reasonFlag = { "--reason <text>": required("staff can read it; the public log has only a hash") };

const acknowledgeFlags = {
  "--all": "every open alarm of the guard, up to 1,000",
  ...reasonFlag,
};

export function configureStatus(parent: Command): void {
  const readerRoles = "registrar, auditor or administrator";
  const statusCommand = addGuardCommand(parent, "status", {
    summary: "show the server's guards and their alarms",
    description:
      "Shows each guard that reports to the server. Exits with 1 while an alarm is not acknowledged, or a guard is " +
      "overdue, has no rule or cannot read tables. Without an interval, it is overdue 36 hours after its last scan.",
    args: { "[name]": "only this guard" },
    role: readerRoles,
    json: "one JSON object for each guard",
    examples: { "attestry guard status": "last scans and alarms" },
    notes: [
      '"attestry status --check" also warns of guards if the server has lost the record of an administrative action, ' +
        "which may have been an alarm. In that case, repair the server.",
    ],
  });

  setAction<GuardOptions>(statusCommand, async ({ output }, options, name) => {
    const allGuards = await createClient(options, readerRoles).list();
    const guards = typeof name === "string" ? findGuardsByName(allGuards, name) : allGuards;
    if (guards.length === 0) output.note("No guard has reported to this server.");
    for (const guardState of guards) {
      output.printJson(guardState);
      for (const line of formatGuardLines(guardState)) output.line(line);
    }
    return guards.some(({ openAlarms, problems = [] }) => openAlarms > 0 || problems.length > 0) ? 1 : 0;
  });

  const acknowledgeCommand = addGuardCommand(parent, "acknowledge", {
    summary: "acknowledge alarms, with a reason",
    description: "Records who has looked into the alarms, and why they need nothing more. This cannot be undone.",
    args: { ...nameArgument, "[alarms...]": "their numbers, from attestry guard status" },
    flags: acknowledgeFlags,
    role: "registrar",
    json: "one JSON object for each alarm",
    examples: {
      'attestry guard acknowledge county 12 --reason "corrected under order 2026-88"': "one alarm, or one group",
    },
  });

  type Options = OptionsOf<typeof acknowledgeFlags> & GuardOptions;
  setAction<Options>(acknowledgeCommand, async ({ output }, options, name, numbers) => {
    const alarmIds = (numbers as string[]).map((text) =>
      parseWholeNumber(text, "An alarm", 0, Number.MAX_SAFE_INTEGER),
    );
    if (alarmIds.length > 0 === (options.all === true))
      throw new AttestryError("USAGE", "Give either the alarms' numbers, from attestry guard status, or --all.");
    checkText("--reason", options.reason);
    const client = createClient(options, "registrar");
    const guards = findGuardsByName(await client.list(), String(name));
    const alarmsByGuard = guards.map(({ alarms }) => alarms.filter((alarm) => !options.all || !alarm.acknowledged));
    const unknownId = alarmIds.find((number) => !alarmsByGuard.flat().some(({ id }) => id === number));
    if (unknownId !== undefined)
      throw new AttestryError("NOT_FOUND", `${name} has no open alarm ${unknownId}. List them: attestry guard status`);
    if (alarmsByGuard.flat().length === 0) output.line(`The guard ${name} has no open alarm.`);
    for (const alarms of alarmsByGuard) {
      const ids = alarms.map(({ id }) => id).filter((id) => options.all || alarmIds.includes(id));
      for (const alarm of ids.length === 0 ? [] : await client.acknowledge(ids, options.reason)) {
        output.printJson(alarm);
        output.line(sanitize(`Alarm ${alarm.id} of ${name} is acknowledged (entry ${alarm.acknowledged?.entry}).`));
      }
    }
    return 0;
  });
  configureRetire(parent);
}

const retireFlags = {
  "--signer <name>": "who signs its scans, if several guards have that name",
  ...reasonFlag,
};

function configureRetire(parent: Command): void {
  const command = addGuardCommand(parent, "retire", {
    summary: "tell the server that a guard is no longer needed",
    description: "Logs that no further scan is expected. Stop the guard first: if it scans again, it is watched again.",
    flags: retireFlags,
    role: "registrar",
    json: "the guard as one JSON object",
    examples: {
      'attestry guard retire county --reason "the database was shut down"': "stops its warnings",
    },
    notes: ["Its open alarms stay open until they are acknowledged, and its proofs stay valid."],
  });

  setAction<OptionsOf<typeof retireFlags> & GuardOptions>(command, async ({ output }, options, name) => {
    checkText("--reason", options.reason);
    const client = createClient(options, "registrar");
    const guards = findGuardsByName(await client.list(), String(name));
    const [chosen, other] = guards.filter(({ issuer }) => issuer === (options.signer ?? issuer));
    if (chosen === undefined || other !== undefined) {
      const signers = guards.map(({ issuer }) => `"${issuer}"`).join(" or ");
      throw new AttestryError("USAGE", `Name the guard's signer with --signer: ${signers}.`);
    }
    const state = await client.retire(chosen, options.reason);
    output.printJson(state);
    output.line(sanitize(`The guard ${name} is retired (entry ${state.retired?.entry}).`));
    if (state.openAlarms > 0) output.note("Its open alarms still need attestry guard acknowledge.");
    return 0;
  });
}
