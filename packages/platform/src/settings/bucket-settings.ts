/** The settings of the backup's bucket. They are the members that `vault.json` has for a bucket. */
import { httpUrlFormat, patternFormat, type Setting } from "./setting.ts";

export const bucketSettings: Readonly<Record<string, Setting>> = {
  backupEndpoint: {
    flags: "--backup-endpoint <url>",
    description: "for S3: the server (default: $AWS_ENDPOINT_URL, or Amazon's)",
    question: "Which server has the bucket, such as https://s3.example.gov? With none, it is at Amazon.",
    example: "https://s3.example.gov",
    format: httpUrlFormat,
  },
  backupRegion: {
    flags: "--backup-region <name>",
    description: "for S3: the bucket's region (default: $AWS_REGION, or us-east-1)",
    question: "In which region is the bucket?",
    example: "us-gov-west-1",
    format: patternFormat(/^[a-z\d][a-z\d-]*$/i, "a region's name"),
  },
  backupCredentialsFile: {
    flags: "--backup-credentials-file <file>",
    description: "for S3: file with the access key, in Amazon's format (default: the AWS_ variables, or a role)",
    question: "Which file has its access key, in Amazon's format? With none, a role is used.",
    example: "backup-s3.secret",
    path: "whole",
  },
  backupEncryption: {
    flags: "--backup-encryption <kind>",
    description: "for S3: the encryption that the bucket's policy demands",
    example: "aws:kms",
    format: patternFormat(/^(AES256|aws:kms(:dsse)?)$/, "AES256, aws:kms or aws:kms:dsse"),
  },
  backupKmsKey: {
    flags: "--backup-kms-key <id>",
    description: "for S3: the key in KMS for that encryption",
    example: "alias/attestry",
  },
};
