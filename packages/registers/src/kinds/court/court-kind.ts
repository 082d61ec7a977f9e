/** A court's register of orders. It is a general register, except that an order answers to whoever has its document. */

import { isGranted } from "@attestry/core/register";
import type { HistoryStep } from "../../model/history-step.ts";
import type { RegisterKind } from "../../model/register-kind.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { createStepDescriber, showSteps } from "../../views/document-step.ts";
import { describeStepEnding } from "../general/find-step-ending.ts";
import { generalKind } from "../general/general-kind.ts";
import { findOrdersOfKey } from "./order-holder.ts";
import { showOrderPaper, withoutOtherOrders } from "./order-paper-view.ts";
import { findOrderRefusals } from "./order-slips.ts";

export const courtKind: RegisterKind<ReadContext> = {
  ...generalKind,
  findRefusals: findOrderRefusals,

  async describeDocument(context, lookup, steps) {
    const { register, hash, key } = lookup;
    const { rules } = context.ruleBook.current(register);
    const orderSteps = steps.filter(({ documents }) => documents.includes(hash));

    // The code of a certified copy asks about its own order only.
    const copiedOrders = key === undefined ? [] : await findOrdersOfKey(context, rules, orderSteps, hash, key);
    const copyOf = ({ parsedStep }: HistoryStep) => copiedOrders.find(({ number }) => number === parsedStep.record);
    const askedSteps = copiedOrders.length > 0 ? steps.filter(copyOf) : steps;

    const showOtherStep = createStepDescriber(lookup, describeStepEnding);
    const answers = await showSteps(context, lookup, askedSteps, (stepContext, view, step) =>
      orderSteps.includes(step)
        ? showOrderPaper(stepContext, view, step, hash, copyOf(step))
        : showOtherStep(stepContext, view, step),
    );
    return { answers: withoutOtherOrders(answers), orderSteps };
  },

  // Knowing the hash of an order's document counts as having the document, even once the order is sealed.
  showsDocumentHashes: (_, grants) => isGranted(grants, "entries"),
};
