/** `attestry feed set`, `stop`, `take`, `status`, `accept` and `reject`. */

import { checkText, readText, setAction } from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import type { FeedSettings, FeedState } from "@attestry/core/client";
import { anyObject, fileErrorFactory, parseSettings } from "@attestry/core/internal/schema";
import { type Command, Option } from "commander";
import { hasProblem } from "../server/model/feed-conditions.ts";
import { addFeedOptions, connect, type FeedOptions } from "./feed-options.ts";
import { withProgress } from "./feed-progress.ts";
import { formatAlarm, formatFeed, printFeed, printLines } from "./format-feed.ts";
import { formatRefusals } from "./format-refusals.ts";

const nameHelp = "the feed; a register's feed has the register's name";

/** Whether the feed has left something out that nobody has dismissed. */
function hasUntaken({ settings, openRefusals, unread, waiting, lastNight }: FeedState): boolean {
  const isBroken = waiting?.code === "failed" || lastNight?.state === "unreadable";
  return settings !== undefined && (openRefusals !== undefined || unread !== undefined || isBroken);
}

const readSettings = (file: string) =>
  parseSettings(readText(file), anyObject, fileErrorFactory("USAGE_FILE", file)) as object as FeedSettings;

function currentSettings({ name, settings, proposed }: FeedState): FeedSettings {
  const current = proposed?.settings ?? settings;
  if (current === undefined)
    throw new AttestryError("USAGE", `The feed ${name} is stopped. Name a file with its settings.`);
  return current;
}

export function configureSetUp(feed: Command): void {
  const role = "administrator";
  const set = feed
    .command("set")
    .summary("set a feed up, or change it")
    .description(
      "Proposes the feed's settings. They apply once the register's officers have approved them as a change of its rules. A custodian approves a feed for cases.",
    )
    .argument("<name>", nameHelp)
    .argument("[file]", "its settings, as JSON; default: those that it has")
    .addOption(
      new Option("--repeats-files <answer>", "whether each export has the files of all its rows").choices([
        "yes",
        "no",
      ]),
    );
  addFeedOptions(set, role, {
    "attestry feed set instruments feed.json": "the portal can generate the file's content",
    "attestry feed set instruments --repeats-files yes": "a missing file then raises an alarm",
  });
  setAction<FeedOptions & { readonly repeatsFiles?: string }>(set, async ({ output }, options, name, file) => {
    const client = connect(options, role);
    const settings = typeof file === "string" ? readSettings(file) : currentSettings(await client.get(String(name)));
    const answer = options.repeatsFiles && { repeatsFiles: options.repeatsFiles === "yes" };
    const state = await client.propose(String(name), { ...settings, ...answer });
    const mapping = JSON.stringify(settings.mapping);
    if (/\|(date|year)\}/.test(mapping) && !/"(dates|datePattern)":/.test(mapping))
      output.note(
        'The mapping does not say how dates are written, so 03/04/2026 is March 4. If it is not, set "dates".',
      );
    return printFeed(output, state);
  });

  const stop = feed
    .command("stop")
    .summary("stop a feed")
    .description("Stops importing exports. The feed's records and alarms stay.");
  addFeedOptions(stop.argument("<name>", nameHelp), role, {
    "attestry feed stop instruments": "until it is set again",
  });
  setAction<FeedOptions>(stop, async ({ output }, options, name) =>
    printFeed(output, await connect(options, role).stop(String(name))),
  );

  const take = feed
    .command("take")
    .summary("import the exports in a feed's folder now")
    .description(
      "Makes the server read the feed's folder now, instead of waiting until an export has been unchanged for ten minutes. The newest export is always read. Exits with 1 while a refused row is open, or something could not be read.",
    );
  addFeedOptions(take.argument("<name>", nameHelp), role, {
    "attestry feed take instruments": "when the export is complete",
  });
  setAction<FeedOptions>(take, async ({ output }, options, name) => {
    const client = connect(options, role);
    const state = await withProgress(output, client, String(name), client.takeNow(String(name)));
    printFeed(output, state);
    return hasUntaken(state) ? 1 : 0;
  });
}

export function configureApproval(feed: Command): void {
  const role = "custodian";
  const approve = feed
    .command("approve")
    .summary("approve a feed for cases")
    .description(
      "Approves its new settings, which attestry feed status --json shows. The person who set them cannot approve them.",
    )
    .argument("<name>", "the feed")
    .argument("<proposal>", "the settings' hash, from attestry feed status");
  addFeedOptions(approve, role, { "attestry feed approve cases HASH": "as a custodian" });
  setAction<FeedOptions>(approve, async ({ output }, options, name, proposal) =>
    printFeed(output, await connect(options, role).approve(String(name), String(proposal))),
  );
}

export function configureStatus(feed: Command): void {
  const role = "registrar, custodian, auditor or administrator";
  const status = feed
    .command("status")
    .summary("show the feeds, their last exports and their alarms")
    .description(
      "Shows each feed. With a name, it also lists refused rows and open alarms. Exits with 1 while the feed's check reports a problem, such as an open alarm, a late table or a rejected change that is still exported.",
    )
    .argument("[name]", nameHelp);
  addFeedOptions(status, role, { "attestry feed status instruments": "with its lists" });
  setAction<FeedOptions>(status, async ({ output }, options, name) => {
    const client = connect(options, role);
    const feeds = typeof name === "string" ? [await client.get(name)] : (await client.list()).feeds;
    if (feeds.length === 0) output.note("This server has no feed.");
    for (const state of feeds) {
      if (typeof name !== "string") {
        printFeed(output, state);
        continue;
      }
      const { lines = [] } = state.lastNight === undefined ? {} : await client.getNight(name, state.lastNight.id);
      const alarms = await client.listAlarms(name, { state: "open" });
      const open = state.openRefusals ? await client.listRefusals(name) : { refusals: [], count: 0 };
      output.printJson({ ...state, lines, alarms, refusals: open.refusals });
      printLines(output, [...formatFeed(state), ...formatRefusals(open), ...alarms.flatMap(formatAlarm)]);
    }
    return feeds.some(hasProblem) ? 1 : 0;
  });
}

export function configureDecisions(feed: Command): void {
  const decisions = [
    {
      verb: "accept",
      state: "accepted",
      effect:
        "The record gets a new version, and so do all records of a group that differ in the same way. This cannot be undone.",
    },
    {
      verb: "reject",
      state: "rejected",
      effect: "The record stays as it is, and the same difference raises no new alarm.",
    },
  ] as const;
  for (const { verb, state, effect } of decisions) {
    const command = feed
      .command(verb)
      .summary(`${verb} the difference that an alarm names`)
      .description(effect)
      .argument("<name>", nameHelp)
      .argument("<alarm>", "its id, from attestry feed status")
      .requiredOption("--reason <text>", "staff can read it; the public log has only a hash");
    if (state === "accepted")
      command.option(
        "--adoption",
        "a birth's parent has changed by an adoption: seals the original; name no one in the reason",
      );
    addFeedOptions(command, "registrar or custodian", {
      [`attestry feed ${verb} instruments ID --reason "asked the agency"`]: "one alarm",
    });
    setAction<FeedOptions & { readonly reason: string; readonly adoption?: boolean }>(
      command,
      async ({ output }, options, name, id) => {
        checkText("--reason", options.reason);
        const alarm = await connect(options, "registrar or custodian").decide(
          String(name),
          String(id),
          state,
          options.reason,
          { isAdoption: options.adoption },
        );
        output.printJson(alarm);
        printLines(output, formatAlarm(alarm));
        return 0;
      },
    );
  }
}
