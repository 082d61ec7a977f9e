/** `@attestry/server/postgres-address`, a released import path. */
export * from "@attestry/platform/internal/postgres-address";
