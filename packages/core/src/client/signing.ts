/** `@attestry/core/internal/signing`: what a signer is shown of a step or an order. It promises nothing. */
export { confirmEffect, describeRequestedEffect, withEffect } from "../register/describe-effect.ts";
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
export { checkAgreement } from "./json-requests.ts";
export { checkApplication, orderOf, stepOf } from "./served-steps.ts";
