/** `@attestry/server/sqlserver-address`, a released import path. */
export * from "@attestry/platform/internal/sqlserver-address";
