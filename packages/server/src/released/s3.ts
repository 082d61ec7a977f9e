/** `@attestry/server/s3`, a released import path. */
export * from "@attestry/platform/internal/s3-bucket";
