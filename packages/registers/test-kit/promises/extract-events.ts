/** Somebody orders an extract. */
import assert from "node:assert/strict";
import { defineEvent, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { noPdfText, textOf } from "../counter.ts";
import { nameOf } from "./checks.ts";
import type { TrueRecord } from "./model.ts";
import { unlessRefused, type World } from "./world.ts";

/** That somebody has applied for one of these steps is itself a secret. */
const secretSteps = ["seal-record", "unseal-record", "expunge", "adopt", "replace", "open-original"];

/** Promises 1 and 2: an extract shows the pending applications, and numbers the charges without gaps. */
export const extractEvent: StoryEvent<World> = defineEvent(
  1,
  {},
  async ({ office, template, rules, records, focus, pending }: World) => {
    const applications = [...pending].filter(({ record }) => record === focus);
    if (focus === undefined || records.get(focus)?.state !== template.inForce) return undefined;

    const { entries, history } = records.get(focus) as TrueRecord;
    const charges = entries.filter(({ kind }) => rules.entries[kind]?.ranked);
    if (applications.length === 0 && charges.length === 0) return undefined;

    const isSealed = history.includes("adopt") || entries.some(({ kind }) => kind === "seal");
    const issuing = office.staff().extract(office.register, focus);
    const { pdf } = (await (isSealed ? unlessRefused(issuing) : issuing)) ?? {};
    if (pdf === undefined) return `an extract of the sealed record ${focus} is refused`;
    if (noPdfText) return `issue an extract of ${focus}, but do not read it: that ${noPdfText}`;
    const text = textOf(pdf);
    for (const application of applications) {
      const isShown = new RegExp(`application\\s+${application.number}\\s+of`).test(text);
      assert.ok(
        isShown !== secretSteps.includes(application.name),
        `the extract ${isShown ? "reveals" : "omits"} ${nameOf(application)}`,
      );
    }

    const printedPriorities = Array.from(text.matchAll(/priority (\d+)/g), ([, priority]) => Number(priority));
    const priorities = charges.map((_, index) => index + 1);
    assert.deepEqual(printedPriorities, priorities, `the extract of ${focus} has the priorities ${printedPriorities}`);
    return `issue an extract of ${focus}`;
  },
);
