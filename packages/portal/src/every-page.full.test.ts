/**
 * Walks every page with every role, by following links. The public walks on a desk and on a phone; each role of the
 * staff takes one of the two, and axe looks once at each kind of address, and at each page of a role's menu.
 * Below the tier for releases, axe takes every third of these turns.
 * Each kind of address must also fit 320 pixels. On a sample of the staff's pages, and on all in the tier for releases,
 * the session is ended in the middle of each form. Staff then sign out, go back and reload, and nothing closed is left.
 * ATTESTRY_TEST_ALL_PAGES=1 looks at everything with every role in both sizes; ATTESTRY_TEST_SEED picks another sample.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { isFullDepth } from "../../core/test-kit/runs.ts";
import type { Role } from "../../notary/src/access/roles.ts";
import { checkAccessibility, checkNoSideways, checkReflow, openBrowser, screenshot } from "../test-kit/browser.ts";
import { startBusyCounty } from "../test-kit/walk/busy-county.ts";
import { checkForms } from "../test-kit/walk/check-forms.ts";
import { findTracesBehind, signOut } from "../test-kit/walk/find-traces.ts";
import { walkSealedOrder } from "../test-kit/walk/sealed-order.ts";
import { type Stop, walkPages, watchRequests } from "../test-kit/walk/walk-pages.ts";
import { pages } from "./page-routes.ts";

const isWhole = Boolean(process.env["ATTESTRY_TEST_ALL_PAGES"]);
const seed = Number(process.env["ATTESTRY_TEST_SEED"] ?? 0);
/** The forms of one in so many pages are tried. */
const formSampleRate = isWhole || isFullDepth() ? 1 : 8;
const axeSampleRate = isWhole || isFullDepth() ? 1 : 3;
const sizes = ["desktop", "phone"] as const;
const staffRoles: readonly Role[] = ["registrar", "custodian", "auditor", "administrator"];

/** What lay people must not meet outside Details. */
const machinery: Readonly<Record<string, RegExp>> = {
  JSON: /[{[]\s*"\w+"\s*:|\[\[/,
  "a hash or key": /\b[0-9a-f]{16,}\b|[\w-]{43}/,
  "an internal prefix": /\b(register|urn|ni|did):\S|\bvnd\.|\b(application|message)\/\w/,
  "a word of the machine": /\b(notary|logs?|issuers?|checkpoints?|SHA-256|hash(es)?|sidecars?|rules engine)\b/i,
  "a missing value": /\b(undefined|NaN)\b|\[object /,
};

/** What only staff may read in the county. */
const closedNames = /Burglary|Moreau|Child [12]/i;
/** What staff type, or may see in a heading. The public finds it too, but not in the staff's history. */
const typedValues = /abbott|Mill.Lane|Interview.26/i;

function findNamesInHistory({ tab }: Stop, page: Page): string[] {
  const texts = [tab, page.url()].filter((text) => closedNames.test(text) || typedValues.test(text));
  return texts.map((text) => `leaves a name in the history: ${text}`);
}

/** The pages for operators and experts, which the public can open too. */
const expertPath = /^\/(manual|status)\b/;

function findMachinery({ text }: Stop): string[] {
  return Object.entries(machinery).flatMap(([name, pattern]) =>
    text.split("\n").flatMap((line) => (pattern.test(line) ? `shows ${name}: ${line}` : [])),
  );
}

/** A tab repeats its page's one heading, and two paths share a tab only if they show the same. */
function findNamesakes(stop: Stop, earlierStops: readonly Stop[]): string[] {
  // `/registers/land` is short for `/registers?in=land`.
  const pathOf = ({ pathname }: URL): string => pathname.replace(/^\/registers\/land$/, "/registers");
  // The time at which a page has asked differs from one visit to the next.
  const contentOf = ({ mainText }: Stop): string => mainText.replace(/^Checked on .*$/m, "");
  const others = earlierStops.filter(
    (other) => pathOf(other.url) !== pathOf(stop.url) && contentOf(other) !== contentOf(stop),
  );
  const sameTab = others.find(({ tab }) => tab === stop.tab);
  return [
    ...(sameTab ? [`has the tab of ${sameTab.shape}: ${stop.tab}`] : []),
    ...(stop.headings.length === 1 ? [] : [`has ${stop.headings.length} headings`]),
    ...(stop.tab.startsWith(stop.tabHeading ?? stop.headings[0] ?? "")
      ? []
      : [`has a tab unlike its heading: ${stop.tab}`]),
  ];
}

/** A page's heading has the words of its item in the menu. Only the home page greets instead. */
function findOtherName({ shape, menuText, headings: [heading = ""] }: Stop): string[] {
  if (menuText === undefined || shape === "/staff" || heading.includes(menuText)) return [];
  return [`is "${menuText}" in the menu, and is headed "${heading}"`];
}

/** The message of a check that fails, so that one walk reports every fault. */
async function failureOf(check: (page: Page) => Promise<void>, page: Page): Promise<string[]> {
  try {
    await check(page);
    return [];
  } catch (error) {
    if (!(error instanceof assert.AssertionError)) throw error;
    return [Array.isArray(error.actual) ? error.actual.join("; ") : error.message];
  }
}

test("a sealed order, from signing in to signing out", async (t) => {
  if ((await openBrowser(t)) !== undefined) await walkSealedOrder(t);
});

test("every page, with every role", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const county = await startBusyCounty(t);
  /** Addresses that come by mail, on paper or in a QR code, or by typing into a search box. */
  const unlinkedPaths = [
    "/search?q=abbott",
    "/search?q=Mill+Lane&in=",
    "/search?subject=Permit+4711",
    `/registers/instruments/records/${county.instrument}`,
    `/registers/instruments/copies/${county.instrument}?version=1`,
    "/registers/land/extracts/1?version=1",
    ...county.registerIndexes.map((index) => `/entry/${index}`),
    "/registers/land",
    "/registers/alerts",
    "/registers/get-copy",
    "/registers/births/get-copy",
    "/registers/instruments/get-copy",
    "/registers/card",
    "/registers/invitation",
    "/receive",
    "/staff/approvals",
    "/staff/invitation",
  ];
  const walks = [
    ...sizes.map((size) => ({ roles: [], size })),
    ...staffRoles.flatMap((role, index) =>
      sizes
        .filter((_, sizeIndex) => isWhole || (index + seed) % 2 === sizeIndex)
        .map((size) => ({ roles: [role], size })),
    ),
  ];
  const reachedRoutes = new Set<Stop["route"]>();
  const examinedShapes = new Set<string>();
  const narrowedViews = new Set<string>();
  const formViews = new Set<string>();
  let typedFieldCount = 0;
  let formPageCount = 0;
  let examinedCount = 0;
  const isAxeSampled = (): boolean => (examinedCount++ + seed) % axeSampleRate === 0;
  const isSampled = (): boolean => (formPageCount++ + seed) % formSampleRate === 0;

  for (const [walkIndex, { roles, size }] of walks.entries()) {
    const [role = "public"] = roles;
    await t.test(`${role}, ${size}`, async (subtest) => {
      const page = await county.open("/", roles, size, subtest);
      const stops: Stop[] = [];
      const faults: string[] = [];
      const starts = role === "public" ? ["/", ...unlinkedPaths] : ["/staff", ...unlinkedPaths.slice(0, 4)];
      for await (const stop of walkPages(page, starts)) {
        // Of the public's pages, each size gets every second one.
        const isTurn = role !== "public" || (stops.length + walkIndex + seed) % 2 === 0 || walkIndex > 0;
        const isExamined = isWhole || (isTurn && !examinedShapes.has(stop.shape)) || stop.shape === "/staff";
        const isRefused = /has no access|Sign in first/.test(stop.mainText);
        const found = [
          ...findNamesakes(stop, stops),
          ...(role === "public" && !expertPath.test(stop.url.pathname) ? findMachinery(stop) : []),
          ...(stop.menuText !== undefined && isRefused ? ["is in the menu, and refuses"] : []),
          ...findOtherName(stop),
          ...(role === "public" ? [] : findNamesInHistory(stop, page)),
          ...(await failureOf(checkNoSideways, page)),
          ...(isExamined && isAxeSampled() ? await failureOf(checkAccessibility, page) : []),
        ];
        // Roles see different parts of one address, so a view is an address with its headings and forms.
        const view = `${stop.shape} ${await page.locator("main :is(h2, form)").count()}`;
        if (!narrowedViews.has(view)) found.push(...(await failureOf(checkReflow, page)));
        narrowedViews.add(view);
        if (isExamined) await screenshot(page, `walk-${role}-${size}${stop.shape.replaceAll(/\W+/g, "-")}`);
        if (isExamined && !isRefused) examinedShapes.add(stop.shape);
        if (!isRefused) reachedRoutes.add(stop.route);
        const hasFields = (await page.locator("main :is(form:not([role=search]), .field, details)").count()) > 0;
        if (role !== "public" && hasFields && !formViews.has(view)) {
          formViews.add(view);
          const { fieldCount, faults: formFaults } = await checkForms(county, roles, page, stop.settle, isSampled);
          typedFieldCount += fieldCount;
          found.push(...formFaults);
        }
        faults.push(...found.map((fault) => `${stop.shape} ${fault}`));
        stops.push(stop);
      }
      if (role !== "public") {
        const lastStop = stops.findLast(({ mainText }) => closedNames.test(mainText));
        if (lastStop !== undefined) await page.goto(lastStop.url.href);
        await page.locator(".site-header__person").waitFor({ state: "attached" });
        await signOut(page);
        faults.push(...(await findTracesBehind(page, closedNames, 1, watchRequests(page))));
      }
      subtest.diagnostic(`${stops.length} pages`);
      assert.deepEqual(faults, []);
      assert.ok(
        stops.some((stop) => findMachinery(stop).length > 0),
        "the pages for experts show what the others must not",
      );
    });
  }

  await t.test("forms were tried", (subtest) => {
    subtest.diagnostic(`${typedFieldCount} fields`);
    assert.ok(typedFieldCount > 0);
  });

  await t.test("no page was left out", () => {
    assert.deepEqual(
      pages.filter((route) => !reachedRoutes.has(route)).map(({ path }) => path.source),
      [],
      "Link to a new page, or add its address to `unlinkedPaths`.",
    );
  });
});
