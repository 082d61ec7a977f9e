/** The headers that ask S3 to encrypt a file, which a bucket's policy may demand (PutObject). */
import { AttestryError } from "@attestry/core";

export interface EncryptionOptions {
  /** `AES256`, `aws:kms` or `aws:kms:dsse`. Default: `ATTESTRY_S3_ENCRYPTION`; with a key, `aws:kms`. */
  readonly encryption?: string | undefined;
  /** The id or ARN of a key in KMS. Default: `ATTESTRY_S3_KMS_KEY`. */
  readonly kmsKey?: string | undefined;
}

/** @throws USAGE */
export function toEncryptionHeaders({ encryption, kmsKey }: EncryptionOptions): Record<string, string | undefined> {
  const kind = encryption || (kmsKey ? "aws:kms" : undefined);
  if (kind !== undefined && !["AES256", "aws:kms", "aws:kms:dsse"].includes(kind))
    throw new AttestryError("USAGE", "The encryption of S3 is AES256, aws:kms or aws:kms:dsse.");
  if (kmsKey && (kind === "AES256" || !/^[!-~]{1,2048}$/.test(kmsKey)))
    throw new AttestryError("USAGE", "A key in KMS is named by its id or ARN, and needs the encryption aws:kms.");
  return { "x-amz-server-side-encryption": kind, "x-amz-server-side-encryption-aws-kms-key-id": kmsKey || undefined };
}
