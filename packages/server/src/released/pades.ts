/** `@attestry/server/pades`, a released import path. */
export * from "@attestry/notary/internal/pades";
