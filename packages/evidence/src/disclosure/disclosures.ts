/**
 * The life of a disclosure. Its state is recorded first, and `advance` then does what that state requires, so that after
 * a crash at any point the same work is simply done again:
 *
 * `packing` → `packed` → `delivered` → `confirmed` → `received`, and from each of them → `ending` → `closed`.
 *
 * The link works from `packed` on, when the package is whole. One that a crash left `packing` is ended.
 */

import { AttestryError, type CustodyAct } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createKeyedLock, createLock } from "@attestry/core/lock";
import { createLocalPrincipal, labelOf, type Principal } from "@attestry/notary/internal/access";
import { createDerivedStore } from "@attestry/notary/internal/collections";
import { mailRefusalOf } from "@attestry/notary/internal/notices";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import type { Actor } from "@attestry/vault/internal/vault";
import { type Disclosure, disclosureRows } from "./disclosure-collections.ts";
import { type DisclosureDeps, entriesAtOnce, notaryKeyIdOf } from "./disclosure-deps.ts";
import type { ArchiveStore } from "./package/archive-store.ts";
import { buildLinkMail } from "./recipient-mails.ts";

export interface Disclosures {
  read(id: string): Promise<Disclosure | undefined>;
  /** Those with one of these exhibits, newest first. */
  listByExhibits(exhibits: readonly string[]): Promise<Disclosure[]>;
  /** Those whose links work now, oldest first. */
  listActive(): Promise<Disclosure[]>;
  /** Whether its link works now. */
  isActive(disclosure: Disclosure): boolean;
  /** How many changes this process has made, so that a download can notice one at once. */
  changeCount(): number;
  /** Holds the objects, lets `pack` store the package, and delivers. A mail that fails is sent again, unless it was refused for good. */
  create(
    principal: Principal,
    disclosure: Disclosure,
    pack: () => Promise<void>,
    options?: CreateOptions,
  ): Promise<void>;
  /** Both are safe to repeat. */
  confirm(id: string): Promise<void>;
  withdraw(principal: Principal, id: string): Promise<void>;
  /** Ends what has expired, and completes what was interrupted. @param isPacking whether a notary is at work on it */
  sweep(isPacking: (id: string) => Promise<boolean>): Promise<void>;
}

interface CreateOptions {
  readonly caseId?: string | undefined;
  /** Rejects if the sender may no longer disclose. The disclosure then ends, undelivered. */
  readonly checkSender?: () => Promise<void>;
}

type CustodyAction = Extract<CustodyAct, { recipient: string }>["action"];

type Ending = NonNullable<Disclosure["ending"]>;

const activeStates: readonly string[] = ["packed", "delivered", "confirmed", "received"];
/** Who acts where no member of staff does. No token can have this name. */
const systemPrincipal: Principal = createLocalPrincipal("notary (disclosure)");

export function createDisclosures(deps: DisclosureDeps, archiveStore: ArchiveStore): Disclosures {
  const { access, vault, mail, now, logger } = deps;
  const rows = createDerivedStore(disclosureRows, access.sources);
  const disclosureLock = createKeyedLock();
  const tableLock = createLock();
  let changeCount = 0;
  const read = (id: string): Promise<Disclosure | undefined> => rows.read({ id });
  const isUnderOldKey = ({ own_key }: Disclosure): boolean => own_key !== notaryKeyIdOf(deps);
  const isActive = (disclosure: Disclosure): boolean =>
    activeStates.includes(disclosure.state) && now() < disclosure.expires_at && !isUnderOldKey(disclosure);

  /** What the log's actions say. It only chooses which rows are read. */
  async function listLogged(): Promise<Disclosure[]> {
    const writes = (await access.sources.readHistory()).writtenRows.get(disclosureRows.table)?.rows.values() ?? [];
    return [...writes].flatMap(({ row }) => (row === undefined ? [] : [row as Disclosure]));
  }

  /** Records the row that `computeRow` gives, if any. It decides again if another notary has changed the table meanwhile. */
  function updateRow(
    principal: Principal,
    id: string,
    computeRow: (row: Disclosure | undefined) => Disclosure | false | undefined,
  ) {
    return tableLock.run(async (): Promise<boolean> => {
      for (let retriesLeft = 10; ; retriesLeft--) {
        const before = await read(id);
        const after = computeRow(before);
        if (!after) return false;
        const rowWrite = await rows.preparePut(after);
        if (JSON.stringify(await read(id)) !== JSON.stringify(before)) continue;
        const facts = { id, state: after.state };
        const pendingAction = access.actions.perform(principal, { action: "disclosure-changed", facts, ...rowWrite });
        const isRetryableConflict = (error: unknown): boolean => retriesLeft > 0 && hasCode("CONFLICT_EXISTS")(error);
        if (!(await pendingAction.then(() => true, fallbackIf(isRetryableConflict, false)))) continue;
        changeCount += 1;
        return true;
      }
    });
  }

  const transition = (
    id: string,
    fromStates: readonly string[],
    update: Partial<Disclosure>,
    principal: Principal = systemPrincipal,
  ) => updateRow(principal, id, (row) => row && fromStates.includes(row.state) && { ...row, ...update });

  const endDisclosure = (id: string, reason: Ending, principal: Principal = systemPrincipal) =>
    transition(
      id,
      ["packing", ...activeStates],
      { state: "ending", ending: reason, ended_by: labelOf(principal) },
      principal,
    );

  /** Adds the step to the custody of each object that lacks it. */
  async function logCustodyAction(
    row: Disclosure,
    action: CustodyAction,
    actorName: string,
    { purpose = row.purpose, caseId }: Partial<Pick<Actor, "purpose" | "caseId">> = {},
  ): Promise<void> {
    const order = `Disclosure ${row.id}`;
    const recipient = row.address === null ? row.recipient : `${row.recipient} <${row.address}>`;
    await mapConcurrently(row.objects.split(" "), entriesAtOnce, (id) =>
      vault.logDisclosure(id, { who: actorName, purpose, caseId }, { action, order, recipient }),
    );
  }

  /** Rejects if another attempt may succeed. */
  async function sendLink(row: Disclosure): Promise<"sent" | "refused"> {
    try {
      if (row.address !== null) await mail.send(buildLinkMail(deps, row, row.address));
      return "sent";
    } catch (error) {
      if (mailRefusalOf(error) === undefined) throw error;
      logger.warn({ err: error, id: row.id }, "a disclosure ends, since the mail server refused its link");
      return "refused";
    }
  }

  async function advance(id: string): Promise<void> {
    const row = await read(id);
    if (row?.state === "packed") {
      if ((await sendLink(row)) === "refused") {
        await transition(id, ["packed"], { state: "ending", ending: "refused", ended_by: systemPrincipal.name });
        return advance(id);
      }
      await logCustodyAction(row, "delivered", row.sender);
      await transition(id, ["packed"], { state: "delivered" });
    } else if (row?.state === "confirmed") {
      await logReceipt(row);
      await transition(id, ["confirmed"], { state: "received" });
    } else if (row?.state === "ending") {
      if (row.received_at !== null) await logReceipt(row);
      await archiveStore.remove(id);
      await logCustodyAction(row, "closed", row.ended_by ?? systemPrincipal.name, {
        purpose: row.ending ?? row.purpose,
      });
      await transition(id, ["ending"], { state: "closed" });
    }
  }

  /** A receipt shows the delivery too, if a crash came between the mail and its record. */
  async function logReceipt(row: Disclosure): Promise<void> {
    await logCustodyAction(row, "delivered", row.sender);
    await logCustodyAction(row, "received", row.recipient);
  }

  const advanceOrWarn = (id: string): Promise<void> =>
    advance(id).catch((err: unknown) => logger.warn({ err, id }, "a disclosure's step failed, and is tried again"));

  async function findEndReason(
    row: Disclosure,
    isPacking: (id: string) => Promise<boolean>,
  ): Promise<Ending | undefined> {
    if (activeStates.includes(row.state) && !isActive(row)) return isUnderOldKey(row) ? "interrupted" : "expired";
    return row.state === "packing" && !(await isPacking(row.id)) ? "interrupted" : undefined;
  }

  return {
    read,
    isActive,
    changeCount: () => changeCount,
    async listActive() {
      await read(""); // throws if the action of any disclosure is lost
      return (await listLogged()).filter(isActive);
    },
    async listByExhibits(exhibits) {
      const exhibitIds = new Set(exhibits);
      await read(""); // throws if the action of any disclosure is lost
      const matches = (await listLogged()).filter((row) => row.exhibits.split(" ").some((id) => exhibitIds.has(id)));
      return (await Array.fromAsync(matches.reverse(), ({ id }) => read(id))).filter((row) => row !== undefined);
    },
    create: (principal, row, pack, { caseId, checkSender } = {}) =>
      disclosureLock.run([row.id], async () => {
        if (!(await updateRow(principal, row.id, (before) => before === undefined && row))) return;
        try {
          await logCustodyAction(row, "disclosed", row.sender, { caseId });
          await pack();
          if (!(await transition(row.id, ["packing"], { state: "packed" }, principal)))
            throw new AttestryError("CONFLICT_EXISTS", "The disclosure was withdrawn while it was being made.");
          // From now on a change of staff finds the link. An earlier change could not.
          await checkSender?.();
        } catch (error) {
          // If this fails too, the sweep does it.
          await endDisclosure(row.id, "interrupted").catch((err: unknown) =>
            logger.warn({ err }, "a disclosure was not ended"),
          );
          await advanceOrWarn(row.id);
          throw error;
        }
        await advanceOrWarn(row.id);
      }),
    confirm: (id) =>
      disclosureLock.run([id], async () => {
        if (await transition(id, ["packed", "delivered"], { state: "confirmed", received_at: now() }))
          await advanceOrWarn(id);
      }),
    async withdraw(principal, id) {
      await endDisclosure(id, "withdrawn", principal); // without the lock, so that no slow mail server delays it
      await disclosureLock.run([id], () => advanceOrWarn(id));
    },
    async sweep(isPacking) {
      for (const row of await listLogged()) {
        const reason = await findEndReason(row, isPacking);
        if (reason === undefined && !["packed", "confirmed", "ending"].includes(row.state)) continue;
        if (reason !== undefined)
          await transition(row.id, [row.state], { state: "ending", ending: reason, ended_by: systemPrincipal.name });
        await disclosureLock.run([row.id], () => advanceOrWarn(row.id));
      }
    },
  };
}
