/** English words of the label on a preview's pages. The reasons are those of the table of features. */
import { features } from "@attestry/core/internal/features";

export const words = {
  label: "Preview:",
  reasons: {
    feeds: features.feeds.reason,
    guard: features.guard.reason,
    recordClasses: features.recordClasses.reason,
    wallets: features.wallets.reason,
    besu: features.besu.reason,
    fabric: features.fabric.reason,
    networkDeployment: features.networkDeployment.reason,
  },
};
