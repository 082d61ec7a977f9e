/**
 * Subscriptions to alerts by mail. Nothing is stored until the address is confirmed: the request is encoded in the
 * confirmation link. Anybody can follow a public record, or a name in a public index. Somebody who shows a pass can
 * follow everything that concerns their key.
 */

import { createHash, randomBytes } from "node:crypto";
import { AttestryError } from "@attestry/core";
import type { MailSubscription } from "@attestry/core/client";
import { hasCounter } from "@attestry/core/internal/register";
import { secondsPerDay } from "@attestry/core/internal/units";
import { isGranted } from "@attestry/core/register";
import { isPublicMailAddress, mailRefusalOf } from "@attestry/notary/internal/notices";
import { createRateLimiter } from "@attestry/platform/internal/http";
import { countRows } from "@attestry/platform/internal/sql";
import { findKnownParty } from "../applications/stranger-applications.ts";
import { normalizeName } from "../fields/normalize-name.ts";
import type { Viewer } from "../model/viewer.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { isOfficial } from "../records/audience/viewer-grants.ts";
import { findRecordsOfParties } from "../records/find-own-records.ts";
import type { RegisterStore } from "../store/register-store.ts";
import { readActingRules } from "../store/state/agreed-rules.ts";
import type { WriteLock } from "../store/state/register-context.ts";
import { requireRecord } from "../store/state/register-context.ts";
import { wholeRegisterTarget } from "../store/state/subscriptions.ts";
import { partyTargetOf } from "../store/tables/stored-types.ts";
import { checkSeesAllNews } from "../views/list-queries.ts";
import { createRegisterView } from "../views/register-view.ts";
import { alertMailTexts } from "./alert-mail-texts.ts";
import { hasEndedAlerts } from "./ended-alerts.ts";
import { createMailDelivery, type MailDelivery, type MailDeliveryDeps, pageUrlOf } from "./mail-delivery.ts";
import { decryptMailbox, encryptMailbox, isMailbox, type Mailbox, subscriptionIdOf } from "./mailbox.ts";
import { nameTargetOf } from "./name-alerts.ts";

export interface MailRequest extends Pick<Mailbox, "address" | "language"> {
  /** The number of the record to follow. If undefined, everything that concerns the viewer's keys is followed. */
  readonly record?: string | undefined;
  /** In place of a record: a name or parcel. */
  readonly name?: string | undefined;
}

export interface MailAlerts {
  isEnabled(): boolean;
  /**
   * Mails a link that confirms the address.
   * @param clientIp the client's IP address
   * @throws NOT_FOUND, also if mail is not configured; MALFORMED_REQUEST, POLICY_UNAUTHORISED, POLICY_FORBIDDEN,
   *   POLICY_RATE, UNAVAILABLE_SERVER
   */
  request(register: string, request: MailRequest, viewer: Viewer, clientIp?: string): Promise<void>;
  /**
   * Subscribes the address, unless it is subscribed already.
   * @param clientIp the client's IP address
   * @throws NOT_FOUND for a link that is wrong or has expired, POLICY_FORBIDDEN if the rules have ended such alerts
   *   since, POLICY_TOO_LARGE, PUSHBACK
   */
  confirm(link: string, clientIp?: string): Promise<void>;
  /**
   * The confirmed subscriptions that were asked for with a pass of the viewer's keys. Those to a single record belong to
   * no key, and are never listed.
   * @throws POLICY_UNAUTHORISED without a pass
   */
  list(register: string, viewer: Viewer): Promise<MailSubscription[]>;
  /** Ends the subscriptions, and deletes the address with them. @throws NOT_FOUND if there are none */
  unsubscribe(token: string): Promise<void>;
  deliver: MailDelivery;
}

export interface MailAlertDeps extends MailDeliveryDeps {
  readonly store: RegisterStore;
}

/** How long a confirmation link is valid. */
const linkTtlSeconds = secondsPerDay;
/** A reserved subscription id. The key that encrypts confirmation links is derived from this id's secret. */
const confirmationSubscriptionId = "confirmation";

/** Hashes an address so that variants for the same inbox are equal: with other dots, or a tag after "+" (RFC 5233). */
function hashInbox(address: string): string {
  const normalized = address.toLowerCase().replace(/\+.*(?=@)|\.(?=.*@)/g, "");
  return createHash("sha256").update(normalized).digest("hex");
}

/** Enough of an address for its owner to recognize it, such as "a***@example.org". */
function maskAddress(address: string): string {
  return address.replace(/^(.).*@/u, "$1***@");
}

export function createMailAlerts(deps: MailAlertDeps): MailAlerts {
  const { context, store, mail, baseUrl, logger } = deps;
  const { reader, now } = context;
  // Limits the confirmation mails per address, since anybody can request them for somebody else's address.
  const addressLimiter = createRateLimiter({ perSecond: 5 / linkTtlSeconds, burst: 5 }, () => now() * 1000);
  const isEnabled = (): boolean => mail?.isEnabled() === true;

  /** What the subscription follows in that register, and whether the subscriber has a right or an office there. */
  async function findTargets(
    register: string,
    { parties, record, name }: Mailbox,
  ): Promise<[targets: string[], isEntitled: boolean]> {
    if (name !== undefined) return [name.register === register ? [nameTargetOf(name.text) ?? ""] : [], false];
    if (record !== undefined) return [record.register === register ? [record.number] : [], false];
    const { records, isComplete } = await findRecordsOfParties(context, register, parties);
    if (!isComplete)
      throw new AttestryError("PUSHBACK", "The notary is still looking for your records. Try again in a minute.");
    const recordTargets = records.map(({ number }) => number);
    if (isOfficial(await readActingRules(context, register), { parties })) recordTargets.push(wholeRegisterTarget);
    return [[...parties.map(partyTargetOf), ...recordTargets], recordTargets.length > 0];
  }

  async function isSubscribed(
    tx: WriteLock,
    register: string,
    target: string,
    requestedMailbox: Mailbox,
  ): Promise<boolean> {
    for (const { id, url } of await tx.reader.listSubscriptions(register, target)) {
      const existingMailbox = isMailbox(url) ? await decryptMailbox(await tx.loadSecrets(), id, url) : undefined;
      const isSameKind =
        (existingMailbox?.record === undefined) === (requestedMailbox.record === undefined) &&
        normalizeName(existingMailbox?.name?.text ?? "") === normalizeName(requestedMailbox.name?.text ?? "");
      if (isSameKind && existingMailbox?.address.toLowerCase() === requestedMailbox.address.toLowerCase()) return true;
    }
    return false;
  }

  async function checkSubscriptionLimits(
    tx: WriteLock,
    register: string,
    target: string,
    clientIp?: string,
  ): Promise<void> {
    const { limits } = tx.strangerQuota;
    const followers = await tx.reader.listFollowers(register, [target]);
    const isWithinLimits =
      followers.length < limits.maxWebhooksPerRecord && (await countRows(store, "follows")) < limits.maxWebhooks;
    if (isWithinLimits && tx.strangerQuota.admitSubscription(register, clientIp)) return;
    throw new AttestryError(
      "POLICY_TOO_LARGE",
      "There are too many subscriptions. Try again in an hour, or use the feed.",
    );
  }

  async function checkName(register: string, name: string, record: string | undefined): Promise<void> {
    const view = createRegisterView(context, register, anonymousViewer);
    checkSeesAllNews(view);
    if (!isGranted(view.grants, "names") || !hasCounter(await context.profiles.readParsed(register)))
      throw new AttestryError("POLICY_FORBIDDEN", `The register "${register}" has no public index of names.`);
    if (record !== undefined || nameTargetOf(name) === undefined)
      throw new AttestryError("MALFORMED_REQUEST", "Give either a record, or a name with letters or digits.");
  }

  return {
    isEnabled,
    async request(register, { address, language, record: number, name }, { parties }, clientIp) {
      if (mail === undefined || !isEnabled())
        throw new AttestryError(
          "NOT_FOUND",
          'This notary sends no alerts by mail. Its operator can set "alerts" in notices.json.',
        );
      if (!isPublicMailAddress(address))
        throw new AttestryError("MALFORMED_REQUEST", "That is not a mail address such as name@example.org.");
      if (name !== undefined) await checkName(register, name, number);
      else if (number === undefined && parties.length === 0)
        throw new AttestryError("POLICY_UNAUTHORISED", "Name a record, or show a pass.");
      if (number !== undefined) checkSeesAllNews(createRegisterView(context, register, anonymousViewer));
      if (number !== undefined) await requireRecord(context, register, number);
      // A holder or an official has a separate limit for the address, so that a stranger cannot use it up.
      const knownParty = (await findKnownParty(context, register, parties)) ?? "";
      addressLimiter.consume(knownParty + hashInbox(address), 1);
      if (!context.strangerQuota.admitMail(clientIp))
        throw new AttestryError("POLICY_TOO_LARGE", "Your network has asked for too many mails. Try again in an hour.");
      const record = number === undefined ? undefined : { register, number };
      const target =
        name === undefined
          ? { parties: record ? [] : parties, record }
          : { parties: [], name: { register, text: name } };
      const mailbox = { address, language, token: randomBytes(16).toString("base64url"), ...target, askedAt: now() };
      const encrypted = await encryptMailbox(await context.loadSecrets(), confirmationSubscriptionId, mailbox);
      const { subject, recordRequest, nameRequest, confirmPrompt, ignoreHint } = alertMailTexts[language].confirm;
      const link = pageUrlOf(context, baseUrl(), register, language, "alerts", `#confirm=${encrypted}`);
      await mail
        .send({
          to: address,
          language,
          subject,
          paragraphs: [name === undefined ? recordRequest(number) : nameRequest, confirmPrompt, link, ignoreHint],
        })
        .catch((error: unknown) => {
          logger.error({ err: error }, "a mail that confirms an address could not be sent");
          const refusal = "The mail server refused the email to this address. Check the address, or enter another one.";
          if (mailRefusalOf(error) !== undefined) throw new AttestryError("MALFORMED_REQUEST", refusal);
          throw new AttestryError(
            "UNAVAILABLE_SERVER",
            "The mail could not be sent. Check the address, or try again later.",
          );
        });
    },

    async confirm(link, clientIp) {
      const secrets = await context.loadSecrets();
      const mailbox = await decryptMailbox(secrets, confirmationSubscriptionId, link);
      if (mailbox === undefined || mailbox.askedAt + linkTtlSeconds < now())
        throw new AttestryError("NOT_FOUND", "This link is incomplete or has expired. Ask for alerts again.");
      const { registers } = context.ruleBook;
      // A recording finds the title in the search index, and does not wait for that index.
      if (mailbox.record !== undefined) await context.searchIndex.catchUp();
      const targetsByRegister = await Promise.all(registers.map((register) => findTargets(register, mailbox)));
      const isEntitled = targetsByRegister.some(([, hasRight]) => hasRight);
      await context.transact(async (tx) => {
        const newSubscriptions: (readonly [string, string[]])[] = [];
        for (const [index, register] of registers.entries()) {
          const [targets = []] = targetsByRegister[index] ?? [];
          const [firstTarget] = targets;
          if (firstTarget === undefined) continue;
          if (hasEndedAlerts(tx.ruleBook.current(register).rules, mailbox))
            throw new AttestryError("POLICY_FORBIDDEN", `The register "${register}" no longer sends these alerts.`);
          if (await isSubscribed(tx, register, firstTarget, mailbox)) continue;
          if (!isEntitled) await checkSubscriptionLimits(tx, register, firstTarget, clientIp);
          newSubscriptions.push([register, targets]);
        }
        for (const [register, targets] of newSubscriptions) {
          const id = subscriptionIdOf(mailbox.token, register);
          await tx.addSubscriptions(register, [
            { follow: { id, url: await encryptMailbox(secrets, id, mailbox), time: now() }, records: targets },
          ]);
        }
      });
    },

    async list(register, { parties }) {
      if (parties.length === 0) throw new AttestryError("POLICY_UNAUTHORISED", "Show a pass.");
      const subscriptionLists = await Promise.all(
        parties.map((party) => reader.listSubscriptions(register, partyTargetOf(party))),
      );
      const ownSubscriptions: MailSubscription[] = [];
      for (const { id, url } of new Map(
        subscriptionLists.flat().map((subscription) => [subscription.id, subscription]),
      ).values()) {
        const mailbox = isMailbox(url) ? await decryptMailbox(await context.loadSecrets(), id, url) : undefined;
        if (mailbox?.parties.some((party) => parties.includes(party)))
          ownSubscriptions.push({ hint: maskAddress(mailbox.address) });
      }
      return ownSubscriptions;
    },

    async unsubscribe(token) {
      const subscriptions: (readonly [string, string])[] = [];
      for (const register of context.ruleBook.registers) {
        const id = subscriptionIdOf(token, register);
        if ((await reader.readSubscription(register, id)) !== undefined) subscriptions.push([register, id]);
      }
      if (subscriptions.length === 0)
        throw new AttestryError("NOT_FOUND", "These alerts have ended already, or the link is incomplete.");
      await context.transact(async (tx) => {
        for (const [register, id] of subscriptions) await tx.endSubscription(register, id);
      });
    },
    deliver: createMailDelivery(deps),
  };
}
