/** `@attestry/server/map-file`, a released import path. */
export * from "@attestry/notary/internal/map-file";
