/** What a feature or an extension gives to the server. */

export {
  afterHalfAnHour,
  type CheckOutcome,
  type CodeDefinition,
  defineExpiry,
  type Facts,
  fail,
  pass,
  stalled,
  toDo,
  unknown,
  warn,
} from "../feature/code-definition.ts";
export type { Feature, RoutePlugin, RoutesByHeading } from "../feature/feature.ts";
