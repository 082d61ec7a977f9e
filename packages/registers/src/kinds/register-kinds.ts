/** The implementation of each kind of register. */

import type { Rules } from "@attestry/core/register";
import type { RegisterKind } from "../model/register-kind.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { courtKind } from "./court/court-kind.ts";
import { generalKind } from "./general/general-kind.ts";
import { recorderKind } from "./recorder/recorder-kind.ts";

export const registerKinds: Readonly<Record<Rules["kind"], RegisterKind<ReadContext>>> = {
  general: generalKind,
  recorder: recorderKind,
  court: courtKind,
};
