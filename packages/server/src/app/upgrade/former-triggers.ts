/** The triggers that earlier releases created, and that a migration drops. */
import type { KnownTriggers } from "@attestry/notary/internal/audit";

export const formerTriggers: KnownTriggers = {
  "registers.db": [
    "5f8799efc8b5235ade3dd880b664c0c210e3dcb2effb1dafa84c607ad46eb6d7", // news_of_kept
    "fc4c86177cf4d99b7fddd12a08f935d70bb2a194d570d5069a9d4652d5f3d4cf", // news_of_registered
    "08415b20a34d40dfaa81b055632d7a4bf42f91e5945f8582fd897fd7fac4086a", // deliveries_of_news
  ],
};
