/** Somebody orders an extract. */
import assert from "node:assert/strict";
import { defineEvent, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { noPdfText, textOf } from "../counter.ts";
import { nameOf } from "./checks.ts";
import type { TrueRecord } from "./model.ts";
import { unlessRefused, type World } from "./world.ts";

/** That somebody has applied for one of these steps is itself a secret. */
const secretSteps = ["seal-record", "unseal-record", "expunge", "adopt", "replace", "open-original"];

/** Promise 1: an extract shows that an application is pending. */
export const extractEvent: StoryEvent<World> = defineEvent(
  1,
  {},
  async ({ office, template, records, focus, pending }: World) => {
    const applications = [...pending].filter(({ record }) => record === focus);
    if (focus === undefined || records.get(focus)?.state !== template.inForce || applications.length === 0)
      return undefined;

    const { entries, history } = records.get(focus) as TrueRecord;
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
    return `issue an extract of ${focus}`;
  },
);
