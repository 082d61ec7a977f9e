/** The views of a report under Details. They are loaded with the first report, since the verdict does not need them. */
export { CheckList } from "../../parts/check-list.tsx";
export { VerificationFacts } from "../../parts/verification-facts.tsx";
