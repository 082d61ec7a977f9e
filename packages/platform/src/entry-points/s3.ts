/** S3 addresses and object versions. */

export {
  createNotErasedError,
  createOriginalVersions,
  type OriginalVersions,
  type VersionHistory,
} from "../s3/original-versions.ts";
export {
  type Environment,
  endpointFromEnv,
  isAmazon,
  isS3Address,
  parseEndpoint,
  parseS3Address,
} from "../s3/s3-address.ts";
