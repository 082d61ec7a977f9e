/** `@attestry/server/sqlserver`, a released import path. */
export * from "@attestry/platform/internal/sqlserver-driver";
