// The promises about registers (docs/reference/promises.md), tried on random stories of an office's work.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { type StoryEvent, testPromises } from "../../core/test-kit/promises.ts";
import { runs as runsAtDepth, skipUnlessRelease } from "../../core/test-kit/runs.ts";
import { applicationEvents } from "../test-kit/promises/application-events.ts";
import { checkPromises } from "../test-kit/promises/checks.ts";
import { births, deaths, licenses, marriages } from "../test-kit/promises/civil-templates.ts";
import { correctionEvents } from "../test-kit/promises/correction-events.ts";
import {
  addTransferTax,
  checkCounter,
  counterEvents,
  counterSteps,
  instruments,
} from "../test-kit/promises/counter-template.ts";
import { courtOrders } from "../test-kit/promises/court-template.ts";
import { extractEvent } from "../test-kit/promises/extract-events.ts";
import { importEvent } from "../test-kit/promises/import-events.ts";
import { land } from "../test-kit/promises/land-template.ts";
import { type Office, openOffice } from "../test-kit/promises/office.ts";
import { checkCopies, copyEvent } from "../test-kit/promises/order-copies.ts";
import type { Template } from "../test-kit/promises/template.ts";
import { startStory, type World } from "../test-kit/promises/world.ts";

interface Run {
  readonly template: Template;
  readonly stories: number;
  readonly hasLedger?: boolean;
  /** Default: the events of applications, and the steps of the template's table. */
  readonly events?: readonly StoryEvent<World>[];
  readonly steps?: readonly string[];
  setUp?(office: Office): Promise<void>;
  /** The promises that concern only this template. */
  check?(world: World): Promise<void>;
}

const usualEvents = [...applicationEvents, extractEvent, ...correctionEvents];

const runs: readonly Run[] = [
  { template: land, stories: 100 },
  { template: courtOrders, stories: 60, events: [...usualEvents, copyEvent], check: checkCopies },
  { template: births, stories: 60 },
  { template: deaths, stories: 30 },
  { template: marriages, stories: 30 },
  { template: licenses, stories: 30 },
  {
    template: instruments,
    stories: 20,
    events: counterEvents,
    steps: counterSteps,
    setUp: addTransferTax,
    check: checkCounter,
  },
];

/** Stories leave work behind. A new office keeps its queues shorter than a page, and its restarts quick. */
const storiesPerOffice = 20;

async function prepareOffice(t: TestContext, run: Run): Promise<Office> {
  const { template, steps = Object.keys(template.steps) } = run;
  const office = await openOffice(t, template.register, run.hasLedger);
  await run.setUp?.(office);

  const isTried = (step: string) => steps.includes(step) || /^(take-over|correct-mistake)/.test(step);
  const untried = Object.keys(office.rules.steps).filter((step) => !isTried(step));
  assert.ok(untried.length === 0, `Add these steps to the table of ${template.register}: ${untried.join(", ")}`);
  return office;
}

async function tellStories(t: TestContext, run: Run): Promise<void> {
  const { template, stories, events = usualEvents } = run;
  let office = await prepareOffice(t, run);
  let storyCount = 0;

  await testPromises({
    events: [...events, importEvent],
    async startStory() {
      if (++storyCount % storiesPerOffice === 0) office = await office.close().then(() => prepareOffice(t, run));
      return startStory(office, template);
    },
    checkPromises: (world) => checkPromises(world).then(() => run.check?.(world)),
    stories,
    maxEvents: Math.min(30, 2 + runsAtDepth(140)), // 9 in npm test, 16 in the gate
  });
}

test("every shipped template has stories", () => {
  const shipped = readdirSync(new URL("../templates", import.meta.url));
  assert.deepEqual(runs.map(({ template }) => template.register).sort(), shipped.sort());
});

for (const run of runs)
  test(`${run.template.register}: no application is lost, and no right changes without its approvals`, (t) =>
    tellStories(t, run));

test("on a ledger, the land register keeps the same promises", { skip: skipUnlessRelease() }, (t) =>
  tellStories(t, { template: land, stories: 15, hasLedger: true }),
);
