/** The limits of the routes for signing in. */
import { KiB, type LimitTable, MiB, rate } from "@attestry/platform/internal/http";

export const signInLimits: LimitTable<"signIn" | "passkey"> = {
  // A sign-in takes two requests. A whole office may share an IP address, and sign in at the same time.
  signIn: {
    description: "signing in",
    maxBodyBytes: 0,
    requestRate: rate(5, 100),
    appliesTo: "always",
  },
  // Each request makes or checks a signature. A sign-in takes two, an invitation three.
  passkey: {
    description: "signing in with a passkey, and accepting an invitation",
    maxBodyBytes: 32 * KiB,
    requestRate: rate(5, 200),
    byteRate: rate(32 * KiB, MiB),
    appliesTo: "always",
  },
};
