/** `@attestry/server/renewal`, a released import path. */
export * from "@attestry/notary/internal/renewal";
