/** What the client of registers takes, before it is encoded as JSON. The answers are in `api-types.ts`. */
import type { Approval, Order } from "../register/index.ts";
import type { RegisterValue } from "./api-types.ts";

/** What somebody says of an application, with their approval of its `answerHash`. */
export interface SignedAnswer {
  readonly reason: string;
  readonly approval: Approval;
}

/** A court's order, with what is to be done by it at once. */
export interface NewCourtOrder {
  readonly order: Order;
  /** Of its `orderHash`; one by a key in the office "court". */
  readonly approvals: readonly Approval[];
  /** Steps as `encodeStep` gives them, whose changes the order names. Who applies, version and rules are the notary's to fill in. */
  readonly steps: readonly { readonly step: Uint8Array; readonly values?: readonly RegisterValue[] }[];
}
