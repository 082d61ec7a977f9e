/** The schema of a running night's progress. */

import { defineResource } from "@attestry/platform/internal/http";
import { Type } from "typebox";

export const progressSchema = defineResource("FeedProgress", "How far a notary is with a feed's export", {
  phase: Type.Enum(["reading", "taking", "finishing"], {
    description: "It reads the export, then takes the new records, and last makes corrections and raises alarms",
  }),
  done: Type.Integer({ minimum: 0, description: "How many records it has read, or taken" }),
  total: Type.Optional(Type.Integer({ minimum: 0, description: "While `taking`: the records that may need a change" })),
  secondsLeft: Type.Optional(
    Type.Integer({ minimum: 0, description: "An estimate for `taking` the rest. Absent while it is not known" }),
  ),
});
