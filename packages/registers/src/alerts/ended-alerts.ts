/**
 * Tells those who follow a name or a record by mail that the register's rules have ended their alerts. A subscription
 * ends only after its mail was sent, so a crash between the two repeats a mail, and never loses one.
 */
import { hasCode } from "@attestry/core/internal/fallback";
import { localize } from "@attestry/core/internal/register";
import { secondsPerDay } from "@attestry/core/internal/units";
import { isGranted, type Rules } from "@attestry/core/register";
import { mailRefusalOf, type PublicMail } from "@attestry/notary/internal/notices";
import { limitRows } from "@attestry/platform/internal/sql";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { RegisterStore, Subscription } from "../store/register-store.ts";
import type { RegisterContext } from "../store/state/register-context.ts";
import { alertMailTexts } from "./alert-mail-texts.ts";
import { decryptMailbox, isMailbox, type Mailbox } from "./mailbox.ts";

export interface EndedAlertsDeps {
  readonly context: RegisterContext;
  readonly store: RegisterStore;
  readonly mail: PublicMail | undefined;
  /** False while another notary has the duty, or this copy is closed or isolated. */
  readonly maySend: () => Promise<boolean>;
  readonly logger: Logger;
}

/** One reading of a register's subscriptions, which may be interrupted. */
interface Scan {
  readonly rulesHash: string;
  /** The last subscription that was dealt with. */
  lastId: string;
  /** Seconds of Unix time. */
  dueAt: number;
  /** How many scans in a row have left a mail unsent, and whether this one has. */
  failedCount: number;
  hasFailed: boolean;
  /** Somebody who follows several names gets one mail. */
  readonly toldAddresses: Set<string>;
}

const pageSize = 200;
const minDelaySeconds = 60;
/** A finished scan is repeated too, since a repair may bring subscriptions back. */
const maxDelaySeconds = secondsPerDay;

const showsPublic = ({ visibility }: Rules, part: "names" | "application"): boolean =>
  isGranted(visibility.public, "record") && isGranted(visibility.public, part);

/** Whether these rules hide what the mailbox follows. A subscription by key does not depend on what the public sees. */
export function hasEndedAlerts(rules: Rules, { name, record }: Mailbox): boolean {
  if (name !== undefined) return !showsPublic(rules, "names");
  return record !== undefined && !showsPublic(rules, "application");
}

/** Returns a function that sends the mails that are due. It reads nothing while none is. */
export function createEndedAlertsTask(deps: EndedAlertsDeps): (signal: AbortSignal) => Promise<void> {
  const { context, store, mail, maySend, logger } = deps;
  const { reader, ruleBook, now } = context;
  const scans = new Map<string, Scan>();

  async function listIds(register: string, afterId: string): Promise<string[]> {
    const query = store.db
      .selectFrom("followed")
      .select("follow")
      .distinct()
      .where("register", "=", register)
      .where("follow", ">", afterId)
      .orderBy("follow");
    return (await limitRows(store.dialect, query, pageSize).execute()).map(({ follow }) => follow);
  }

  /** @returns false if the mail server's limit is reached */
  async function tellAndEnd(
    sender: PublicMail,
    register: string,
    scan: Scan,
    { id, url }: Subscription,
  ): Promise<boolean> {
    const mailbox = isMailbox(url) ? await decryptMailbox(await context.loadSecrets(), id, url) : undefined;
    const { rules } = ruleBook.current(register);
    if (mailbox === undefined || !hasEndedAlerts(rules, mailbox)) return true;
    const { address, language } = mailbox;
    if (!scan.toldAddresses.has(address.toLowerCase())) {
      const title = localize((await context.profiles.readParsed(register)).title, language) ?? rules.title;
      const { subject, text, advice } = alertMailTexts[language].ended;
      try {
        await sender.send({ to: address, language, subject, paragraphs: [text(title), advice] });
      } catch (error) {
        if (hasCode("PUSHBACK")(error)) return false;
        if (!scan.hasFailed) logger.error({ err: error, follow: id }, "the end of a subscription could not be mailed");
        // A failure must not hold up the others. An address that takes no mail is not tried again.
        if (mailRefusalOf(error) !== "address") {
          scan.hasFailed = true;
          return true;
        }
      }
      scan.toldAddresses.add(address.toLowerCase());
    }
    await context.transact((tx) => tx.endSubscription(register, id));
    return true;
  }

  async function continueScan(sender: PublicMail, register: string, scan: Scan, signal: AbortSignal): Promise<void> {
    for (let ids = await listIds(register, scan.lastId); ids.length > 0; ids = await listIds(register, scan.lastId))
      for (const id of ids) {
        if (signal.aborted || !(await maySend())) return;
        const [subscription] = await reader.readSubscriptions(register, [id]);
        if (subscription !== undefined && !(await tellAndEnd(sender, register, scan, subscription))) {
          scan.dueAt = now() + minDelaySeconds;
          return;
        }
        scan.lastId = id;
        await yieldToRequests();
      }
    const retryDelaySeconds = Math.min(minDelaySeconds * 2 ** scan.failedCount, maxDelaySeconds);
    scan.dueAt = now() + (scan.hasFailed ? retryDelaySeconds : maxDelaySeconds);
    scan.failedCount = scan.hasFailed ? scan.failedCount + 1 : 0;
    if (!scan.hasFailed) scan.toldAddresses.clear();
    scan.hasFailed = false;
    scan.lastId = "";
  }

  return async (signal) => {
    if (!mail?.isEnabled()) return;
    for (const register of ruleBook.registers) {
      const { rules } = ruleBook.current(register);
      if (scans.get(register)?.rulesHash !== rules.hash) scans.set(register, startScan(rules));
      const scan = scans.get(register) as Scan;
      const isAllShown = showsPublic(rules, "names") && showsPublic(rules, "application");
      if (!isAllShown && scan.dueAt <= now() && (await maySend())) await continueScan(mail, register, scan, signal);
    }
  };
}

function startScan({ hash }: Rules): Scan {
  return { rulesHash: hash, lastId: "", dueAt: 0, failedCount: 0, hasFailed: false, toldAddresses: new Set() };
}
