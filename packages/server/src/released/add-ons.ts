/** `@attestry/server/add-ons`, a released import path. */
export * from "@attestry/platform/internal/add-ons";
