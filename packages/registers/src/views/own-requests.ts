/** Shows people what became of their own requests, although the rules may hide such steps from a record's parties. */

import type { RegisterRecord, RegisterStep } from "@attestry/core/client";
import { isOwnRequestKind } from "@attestry/core/internal/register";
import type { RecordState, Rules } from "@attestry/core/register";
import type { Viewer } from "../model/viewer.ts";
import { readShownSteps } from "../records/audience/sealed-original.ts";
import { isRecordParty } from "../records/audience/viewer-grants.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/**
 * Names the steps that made or answered the viewer's requests, and adds that change to each. Sealed steps, and those that
 * seal, have no changes here, so they stay as they are.
 */
export async function withOwnRequests(
  context: ReadContext,
  rules: Rules,
  viewer: Viewer,
  record: RecordState,
  description: RegisterRecord,
): Promise<RegisterRecord> {
  const requestKinds = Object.keys(rules.entries).filter((kind) => isOwnRequestKind(rules, kind));
  if (requestKinds.length === 0 || description.steps.length === 0 || !isRecordParty(viewer, [record]))
    return description;

  const kindsById = new Map<string, string>();
  const revealed = new Map<number, Pick<RegisterStep, "name" | "changes">>();
  for (const { number, parsedStep } of await readShownSteps(context, record))
    for (const [position, change] of parsedStep.change.entries()) {
      const isOwn = change.verb === "add" && viewer.parties.includes(change.party ?? "");
      if (isOwn && requestKinds.includes(change.kind)) {
        kindsById.set(`${number}.${position}`, change.kind);
        revealed.set(number, { name: parsedStep.name, changes: [{ verb: "add", role: change.kind }] });
      }

      const role = change.verb === "end" ? kindsById.get(change.entry) : undefined;
      if (role !== undefined) revealed.set(number, { name: parsedStep.name, changes: [{ verb: "end", role }] });
    }

  // A step that the viewer sees anyway has its own changes.
  const steps = description.steps.map((step) => (step.changes ? step : { ...step, ...revealed.get(step.application) }));
  return { ...description, steps };
}
