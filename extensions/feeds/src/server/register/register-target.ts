/** A register as a feed's target. */

import { removedState } from "@attestry/core/internal/register";
import { type Grants, isGranted, parseRules } from "@attestry/core/register";
import { can, type Principal } from "@attestry/notary/internal/access";
import type { DocumentVault } from "@attestry/registers/internal/applications";
import { createProtectedNames } from "@attestry/registers/internal/counter";
import { accountViewerFor, createRegisterView, type Viewer } from "@attestry/registers/internal/records";
import type { Registers } from "@attestry/registers/internal/registers";
import type { FeedTarget, Insight, ItemToWrite } from "../model/feed-target.ts";
import { parseStoredFiles } from "../model/stored-papers.ts";
import { approvesFeed, withFeedSteps } from "./feed-rules.ts";
import { hasFeedStep, isFromOutside, reviewItems } from "./review-items.ts";
import { claimsOf, createFileStore } from "./stored-files.ts";
import { addBacklog, addRecord, changeRecord, type Writer } from "./write-records.ts";

export interface RegisterTargets {
  open(register: string): FeedTarget;
  close(): Promise<void>;
}

const scanPageSize = 500;

export function createRegisterTargets(registers: Registers, vault: DocumentVault): RegisterTargets {
  const { context } = registers.keeper;
  const files = createFileStore(registers.keeper, vault);
  const protectedNames = createProtectedNames(context);

  function open(register: string): FeedTarget {
    const currentRules = () => context.ruleBook.current(register).rules;

    async function createWriter(): Promise<Writer> {
      const rules = currentRules();
      if (rules.kind !== "recorder") return { context, register, policy: undefined };
      const profile = await context.profiles.readParsed(register);
      return {
        context,
        register,
        policy: { rules, profile, isProtected: await protectedNames.createMatcher(register) },
      };
    }

    async function* listRecords(matches: typeof hasFeedStep): AsyncGenerator<string> {
      for (let after: string | undefined = ""; after !== undefined;) {
        const page = await context.reader.scanRecords(register, after, scanPageSize);
        for (const { number, state } of page.records)
          if (state !== removedState && matches(await context.reader.readSteps(register, number))) yield number;
        after = page.nextCursor;
      }
    }

    async function filterFollowed(items: readonly ItemToWrite[]): Promise<ItemToWrite[]> {
      const targets = await Array.fromAsync(items, ({ record: { entries = [] } }) =>
        context.followedNames.findTargets(
          context,
          register,
          entries.flatMap(({ name }) => name ?? []),
        ),
      );
      return items.filter((_, index) => targets[index]?.length);
    }

    async function readInsights(viewer: Viewer, numbers: readonly string[]): Promise<Insight[]> {
      // A viewer without a role, such as an administrator who only sets the feed up, learns nothing of any record.
      if (viewer.roles.length === 0) return numbers.map(() => "none");
      const view = createRegisterView(context, register, viewer);
      const records = await context.reader.readRecords(register, numbers);
      const grantsByNumber = new Map<string, Grants>();
      for (const record of records) grantsByNumber.set(record.number, (await view.visibilityOf(record)).grants);
      return numbers.map((number) => {
        const grants = grantsByNumber.get(number) ?? view.grants;
        if (isGranted(grants, "field") && isGranted(grants, "names")) return "values";
        return isGranted(grants, "record") ? "number" : "none";
      });
    }

    return {
      async propose(definition, announce) {
        const text = withFeedSteps(context.ruleBook.current(register).text, definition);
        if (parseRules(text).terms === currentRules().terms) await announce();
        else await registers.proposeRules(register, text, announce);
      },
      async readApproval(definition) {
        if (!context.ruleBook.registers.includes(register)) return { isApproved: false };
        if (approvesFeed(currentRules(), definition)) return { isApproved: true };
        const proposal = (await registers.listProposals(register)).findLast(({ text }) =>
          approvesFeed(parseRules(text), definition),
        );
        return { isApproved: false, ...(proposal && { proposal: proposal.id, ledgerWait: proposal.ledgerWait }) };
      },
      listNumbers: () => listRecords(hasFeedStep),
      listImportedNumbers: () => listRecords((history) => isFromOutside(history) && !hasFeedStep(history)),
      async compare(items) {
        const comparisons = (await reviewItems(context, currentRules(), items)).map(({ comparison }) => comparison);
        const { policy } = comparisons.some(({ kind }) => kind === "different") ? await createWriter() : {};
        // A protected name takes the record's image away, and hides the name that it replaces.
        return comparisons.map((comparison) =>
          comparison.kind === "different" &&
          comparison.differences.some(({ after }) => after && policy?.isProtected(after))
            ? { ...comparison, mayConceal: true }
            : comparison,
        );
      },
      storeFiles: (item, read) => files.store(currentRules(), item, read),
      async add(items, backlogKind) {
        await vault.papers.claim(items.flatMap((item) => claimsOf(register, item)));
        const writer = await createWriter();
        const followed = new Set(backlogKind === "large-night" ? await filterFollowed(items) : []);
        const isPlain = (item: ItemToWrite): boolean =>
          backlogKind !== undefined && !followed.has(item) && parseStoredFiles(item).documents === undefined;
        const backlog = items.filter(isPlain);
        const backlogRefusals = backlog.length === 0 ? [] : await addBacklog(writer, backlog);
        return Array.fromAsync(items, (item) => (isPlain(item) ? backlogRefusals.shift() : addRecord(writer, item)));
      },
      async change(change) {
        await vault.papers.claim(claimsOf(register, change.item));
        return changeRecord(await createWriter(), change);
      },
      readInsights: (principal, numbers) => readInsights(accountViewerFor(principal), numbers),
      findScan(item) {
        const { scan } = parseStoredFiles(item);
        return scan?.pages === undefined ? undefined : { id: scan.id, pages: scan.pages };
      },
      async eraseIfExpunged(number, storedFiles) {
        const paperIds = parseStoredFiles({ storedFiles }).documents?.map(({ object }) => object);
        if (paperIds !== undefined) await registers.expunger.eraseIfExpunged(register, number, paperIds);
      },
      mayDecide: (principal: Principal) => can(principal, "register:decide"),
    };
  }

  return { open, close: files.close };
}
