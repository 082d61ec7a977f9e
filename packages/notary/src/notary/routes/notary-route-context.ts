/** The context of the log's routes. */
import type { HttpContext } from "@attestry/platform/internal/http";
import type { Notary } from "../notary.ts";

export interface NotaryRouteContext extends HttpContext {
  readonly notary: Notary;
}
