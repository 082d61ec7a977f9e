/** `attestry register follow`: reports applications while they can still be stopped. */

import { AttestryError, isAttestryError } from "@attestry/core";
import type { RegisterNews } from "@attestry/core/client";
import { repeatUntilDone } from "@attestry/core/internal/every";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { Command } from "commander";
import { type CommandContext, createInterruptSignal, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { createNewsReader } from "./news-reader.ts";
import { addReaderKeyOptions, connectReader, type ReadingOptions } from "./party-session.ts";
import { addRegisterOptions } from "./register-client.ts";

const flags = {
  "--once": "print the current ones and exit",
  "--every <seconds>": { help: "polling interval", defaultValue: "30" },
  "--webhook <url>": "have the server post to this URL instead, signed with a secret that is shown once",
  "--end <id>": "remove a webhook; requires its --secret",
  "--secret <secret>": "the webhook's secret: whsec_…",
};

type Options = ReadingOptions & OptionsOf<typeof flags>;

export function addFollow(command: Command): void {
  const followCommand = addAdministratorOptions(
    addRegisterOptions(command.command("follow")).argument("[number]", "follow only this record"),
  );
  addReaderKeyOptions(followCommand);
  followCommand.description(
    "Reports new applications, on one record or in the whole register. Without --webhook it keeps running and prints them.",
  );
  addOptions(followCommand, flags);
  addExamplesHelp(followCommand, {
    "attestry register follow land 4711": "prints each application on the title 4711",
    "attestry register follow land --webhook https://bank.example/alerts":
      "notifies the bank's server of all applications",
  });
  setAction<Options>(followCommand, (context, options, register, number) =>
    runFollow(context, options, register as string, number as string | undefined),
  );
}

async function runFollow(
  context: CommandContext,
  options: Options,
  register: string,
  record?: string,
): Promise<ExitCode> {
  const { output } = context;
  const client = await connectReader(options, output);
  if (options.end !== undefined) {
    if (options.secret === undefined) throw new AttestryError("USAGE", "--end requires the webhook's --secret.");
    await client.unfollow(register, { id: options.end, secret: options.secret });
    output.printJson({ ended: options.end });
    output.line("The webhook is removed.");
    return 0;
  }
  if (options.webhook !== undefined) {
    const { id, secret } = await client.follow(register, options.webhook, record);
    output.printJson({ id, secret });
    output.line(`${sanitize(options.webhook)} is notified of each application from now on.`);
    output.line(`  id      ${id}`);
    output.line(`  secret  ${secret}`);
    output.line("Keep the secret: messages are signed with it (Standard Webhooks), and it is not shown again.");
    return 0;
  }
  const intervalSeconds = parseWholeNumber(options.every, "--every", 1, secondsPerDay);
  const filter = record === undefined ? {} : { record };
  // Fetch the record to catch a mistyped number. This is skipped with --key: a party may follow an application whose
  // record does not exist yet.
  if (record !== undefined && options.key === undefined) await client.record(register, record);
  const readNews = createNewsReader((query) => client.news(register, { ...filter, ...query }));
  printNews(await readNews(), output);
  if (options.once === true) return 0;
  const feedUrl = `${serverUrl(options.server)}/v1/registers/${encodeURIComponent(register)}${record === undefined ? "" : `/records/${encodeURIComponent(record)}`}/feed.atom`;
  // A feed reader cannot present a pass, so the feed would lack what only this key may see.
  output.note(`Waiting for more; Ctrl-C stops.${options.key === undefined ? ` As a feed: ${feedUrl}` : ""}`);
  await repeatUntilDone(async () => {
    await pollNews(readNews, output);
    return intervalSeconds * 1000;
  }, createInterruptSignal(context));
  return 0;
}

/** Polls once and prints the news. A temporary error is only reported, so that polling continues. */
async function pollNews(readNews: () => Promise<readonly RegisterNews[]>, output: Output): Promise<void> {
  try {
    printNews(await readNews(), output);
  } catch (error) {
    if (!isAttestryError(error) || !error.facts.retry) throw error;
    output.note(sanitize(error.message));
  }
}

/** Prints the oldest first. */
function printNews(news: readonly RegisterNews[], output: Output): void {
  for (const item of news.toReversed()) {
    const { type, record, application, label, place, document, objectUntil, reason, time } = item;
    output.printJson(item);
    const outcomeColour = type === "registered" ? "green" : "red";
    const colour = type === "lodged" || type === "recorded" ? "yellow" : outcomeColour;
    const summary = `${time.slice(0, 16).replace("T", " ")}  ${sanitize(place ? `${record} (${place})` : record)}: ${sanitize(label.en)} ${output.style(colour, type)}`;
    const source = document ? `document ${sanitize(document.number)}` : `application ${application}`;
    const remark = objectUntil ? `object before ${objectUntil.slice(0, 16).replace("T", " ")} UTC` : reason;
    output.line(`${summary}, ${source}${remark === undefined ? "" : `: ${sanitize(remark)}`}`);
  }
}
