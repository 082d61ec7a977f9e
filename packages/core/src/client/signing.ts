/** `@attestry/core/internal/signing`: what a signer is shown of a step or an order. It promises nothing. */
export { describeRequestedEffect, withEffect } from "../register/describe-effect.ts";
export {
  assertAllShown,
  describeOrder,
  describeStep,
  freezeChange,
  quoteTerm,
  quoteText,
  readSignedValues,
  type StepDescription,
} from "../register/describe-step.ts";
export { refuseSet } from "./application-set.ts";
export { checkAgreement } from "./json-requests.ts";
export {
  checkEffectMatches,
  checkUndecidedOnLedger,
  findLedgerEffect,
  judgeLedgerEffect,
  type LedgerEffect,
  listEffectInputs,
} from "./ledger-effect.ts";
export { checkApplication, orderOf, stepOf } from "./served-steps.ts";
