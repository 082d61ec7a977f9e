/** Notifies people by mail or webhook (docs/operate/operate.md). Any feature may use it. */

import { isIP } from "node:net";
import { AttestryError } from "@attestry/core";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { Logger } from "pino";
import type { Peers } from "../../notary/peers/peers.ts";
import type { TaskGate } from "../../notary/task-gate.ts";
import { type ChannelRecord, type DeliveryRecord, loadDeliveryRecorder } from "./delivery-record.ts";
import type { MailSender } from "./mail/mail-frame.ts";
import { classifyRecipientStatus } from "./mail/mail-refusal.ts";
import type { RecipientResult } from "./mail/smtp-client.ts";
import {
  channelsOf,
  createNoticeSender,
  describeRefusal,
  type NoticeChannel,
  type NoticeMessage,
  type PublicMailMessage,
} from "./notice-channels.ts";
import { isMailAddress, readNoticeConfig, readNoticeSettings } from "./notice-config.ts";
import { loadNoticeOutbox, type NoticeBundle, type OutboxDelays } from "./notice-outbox.ts";

export interface Notice {
  /** Must not contain users' text. Notices with one subject and recipient are bundled into one message. */
  readonly subject: string;
  /** What happened, in one line. */
  readonly line: string;
  /** What to do about it, in the product's own words. */
  readonly advice: string;
  /** A mail address. Default: the people on duty. */
  readonly to?: string;
}

export interface NoticeTestResult {
  readonly channel: NoticeChannel;
  /** Why the test notice was not delivered; absent if every receiver accepted it. */
  readonly problem?: string;
  /** The mail server's answer for each address. */
  readonly recipients?: readonly RecipientResult[];
}

/** Mail to the public. It does not pass through the outbox, so that no address is written to the disk. */
export interface PublicMail {
  /** Whether the operator has turned on mail to the public. */
  isEnabled(): boolean;
  /**
   * Resolves when the mail server has accepted the mail.
   * @throws UNAVAILABLE_SERVER, also while mail to the public is turned off; PUSHBACK at the mail server's limits.
   * `mailRefusalOf` says whether the error is permanent.
   */
  send(mail: PublicMailMessage): Promise<void>;
}

export interface Notices {
  readonly publicMail: PublicMail;
  /** Mail to a person whom the staff have named. It needs only a mail server. */
  readonly directMail: PublicMail;
  /** The channels that were configured at the start, or when `sendTest` was last called. */
  listChannels(): NoticeChannel[];
  /**
   * Resolves when the notice is on the disk; it is sent later. If no suitable channel is configured, the notice is
   * dropped.
   * @throws MALFORMED_REQUEST when `to` is not a mail address
   */
  send(notice: Notice): Promise<void>;
  /** A time for the start of a notice's line: in the agency's zone, which it names, or else as given. @param iso RFC 3339 */
  formatTime(iso: string): string;
  /**
   * Reads the configuration again, and sends a notice through each channel at once.
   * @param to a mail address to send to instead
   * @throws USAGE, USAGE_FILE, MALFORMED_REQUEST
   */
  sendTest(requester: string, to?: string): Promise<NoticeTestResult[]>;
  /** Connects to the mail server, if there is one, and logs in. Never rejects: the result is in the delivery record. */
  probeMail(): Promise<void>;
  getDeliveryRecord(): DeliveryRecord;
  /** The messages that are not delivered yet. */
  listPending(): NoticeBundle[];
  close(): Promise<void>;
}

export interface NoticeDeps {
  readonly folder: Pick<DataFolder, "notices" | "outbox" | "deliveries">;
  readonly agency?: MailSender | undefined;
  readonly publicUrl?: string | undefined;
  /** The time in milliseconds. */
  readonly clock?: (() => number) | undefined;
  /** The log's name, which each subject ends with. */
  readonly origin: string;
  /** The agency's time zone. */
  readonly timeZone?: string | undefined;
  readonly logger: Pick<Logger, "error">;
  /**
   * The other notaries of a database. Each sends its own notices, so that no edit of the database can hold one back;
   * the leader sends those of a notary that has ended.
   */
  readonly peers?: Peers | undefined;
  /** An isolated copy sends nothing. Its notices wait in the outbox. */
  readonly gate?: TaskGate | undefined;
  readonly delays?: OutboxDelays | undefined;
}

/** @throws USAGE, USAGE_FILE when the configuration is not valid */
export async function loadNotices(deps: NoticeDeps): Promise<Notices> {
  const { folder, origin, agency, timeZone, peers, logger, delays, clock = Date.now } = deps;
  let config = readNoticeSettings(folder.notices);
  const recorder = loadDeliveryRecorder(folder.deliveries, clock, logger);
  const host = findPublicHost(deps);
  const sender = createNoticeSender({
    getConfig: () => config,
    sender: agency ?? { name: host ?? origin },
    host,
    recorder,
    gate: deps.gate,
  });

  function forgetRemovedReceivers(): void {
    recorder.setReceivers(config);
    const dutyScopes = config.mail?.to.map((address) => `to:${address}`);
    recorder.endFailures("mail", (scope) => !dutyScopes || (scope.startsWith("to:") && !dutyScopes.includes(scope)));
    recorder.endFailures("webhook", () => config.webhook === undefined);
  }

  async function deliverQueued(channel: NoticeChannel, message: NoticeMessage): Promise<void> {
    if (config[channel] === undefined) return; // the operator has removed the channel
    if (message.isForDuty && !config.mail?.to.includes(message.to ?? "")) return;
    const results = await sender.deliver(channel, message);
    const refusals = results.filter(({ isAccepted }) => !isAccepted);
    const problem = refusals.map(describeRefusal).join(" ");
    // A notice for the people on duty waits until the operator has corrected their address. No setting has any other.
    const isForOther = message.to !== undefined && !message.isForDuty;
    if (isForOther && refusals.some(({ status }) => classifyRecipientStatus(status) === "address"))
      return logger.error({ channel, problem, isGivenUp: true }, "a notice could not be sent");
    if (refusals.length > 0 && refusals.length === results.length)
      throw new AttestryError("UNAVAILABLE_SERVER", problem);
    // Those who have the mail must not get it again.
    for (const { address } of refusals) await outbox.add(channel, { ...message, to: address, isForDuty: true });
  }

  async function testChannel(channel: NoticeChannel, message: NoticeMessage): Promise<NoticeTestResult> {
    try {
      const recipients = await sender.deliver(channel, message);
      const problems = recipients.filter(({ isAccepted }) => !isAccepted).map(describeRefusal);
      return {
        channel,
        ...(problems.length > 0 && { problem: problems.join(" ") }),
        ...(recipients.length > 0 && { recipients }),
      };
    } catch (error) {
      return { channel, problem: (error as Error).message };
    }
  }

  function channelsFor(to: string | undefined): NoticeChannel[] {
    if (to !== undefined && !isMailAddress(to))
      throw new AttestryError("MALFORMED_REQUEST", "That is not an email address such as name@example.org.");
    return channelsOf(config).filter((channel) => to === undefined || channel === "mail");
  }

  forgetRemovedReceivers();
  const outbox = loadNoticeOutbox({ path: folder.outbox, delays, logger, deliver: deliverQueued });
  peers?.publish("outbox", outbox.listPending);
  peers?.onPeerEnded<NoticeBundle[]>("outbox", (bundles = []) => outbox.takeOver(bundles));
  // A failure stays with its notary: it may be that machine's alone, and its text may name a receiver.
  peers?.publish("deliveries", (): DeliveryRecord => {
    const withoutFailure = ({ failure: _failure, ...successes }: ChannelRecord): ChannelRecord => successes;
    const { mail, webhook } = recorder.get();
    return { mail: withoutFailure(mail), webhook: withoutFailure(webhook) };
  });
  function getDeliveryRecord(): DeliveryRecord {
    for (const record of peers?.readPublished<DeliveryRecord>("deliveries") ?? []) recorder.adoptSuccesses(record);
    return recorder.get();
  }
  peers?.onHeartbeat(async () => getDeliveryRecord());
  const toMessage = ({ subject, line, ...rest }: Notice) => ({
    ...rest,
    subject: `${subject} (${origin})`,
    lines: [line],
    more: 0,
  });
  return {
    publicMail: {
      isEnabled: () => config.mail?.sendsAlerts === true,
      async send(mail) {
        if (!config.mail?.sendsAlerts) throw new AttestryError("UNAVAILABLE_SERVER", "Alerts by email are turned off.");
        await sender.sendPublicMail("public", mail);
      },
    },
    directMail: {
      isEnabled: () => config.mail !== undefined,
      async send(mail) {
        if (!config.mail) throw new AttestryError("UNAVAILABLE_SERVER", "The server has no mail server.");
        await sender.sendPublicMail("direct", mail);
      },
    },
    listChannels: () => channelsOf(config),
    async send(notice) {
      await Promise.all(channelsFor(notice.to).map((channel) => outbox.add(channel, toMessage(notice))));
    },
    formatTime: (iso) => (timeZone === undefined ? iso : formatZonedTime(iso, timeZone)),
    async sendTest(requester, to) {
      config = await readNoticeConfig(folder.notices);
      forgetRemovedReceivers();
      const advice = "Nothing is wrong. The server's notices will reach you this way.";
      const message = toMessage({ subject: "Attestry: a test notice", line: `Requested by ${requester}.`, advice });
      const results = await Promise.all(channelsFor(to).map((channel) => testChannel(channel, { ...message, to })));
      await recorder.flush();
      return results;
    },
    async probeMail() {
      if (config.mail !== undefined) await sender.probeMail().catch(() => {}); // harmless: reported
      await recorder.flush();
    },
    getDeliveryRecord,
    listPending: outbox.listPending,
    async close() {
      await Promise.all([outbox.close(), recorder.close()]);
    },
  };
}

/** The notary's name in the DNS. Relays refuse a greeting with an IP address or a bare name. */
function findPublicHost({ publicUrl, origin }: Pick<NoticeDeps, "publicUrl" | "origin">): string | undefined {
  return [publicUrl ?? "", `https://${origin}`]
    .map((url) => URL.parse(url)?.hostname ?? "")
    .find((host) => host.includes(".") && isIP(host) === 0);
}
