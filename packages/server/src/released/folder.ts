/** `@attestry/server/folder`, a released import path. */
export * from "@attestry/platform/internal/data-folder";
