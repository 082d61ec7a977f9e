/** `@attestry/server/vault`, a released import path. */
export * from "@attestry/vault/internal/ports";
