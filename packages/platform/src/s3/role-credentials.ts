/**
 * Keys from Amazon's own providers (the add-on `aws`): the roles of ECS tasks, of EKS Pod Identity and of EC2 instances,
 * and the profiles of `~/.aws/config`. The providers read this process's environment themselves.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { findAddOn, loadAddOn } from "../system/add-ons.ts";
import type { Environment } from "./s3-address.ts";

export interface RoleKeys {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
  readonly expiration?: Date;
}

type Provider = (options: object) => () => Promise<RoleKeys>;

const providerChainPackage = "@aws-sdk/credential-provider-node";

/**
 * The role that the environment names, in words. An instance's role must be asked for: outside Amazon, the metadata
 * service's address may belong to anybody.
 */
function describeConfiguredRole(env: Environment): string | undefined {
  if (env["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"] || env["AWS_CONTAINER_CREDENTIALS_FULL_URI"])
    return "the container's role";
  const disabled = env["AWS_EC2_METADATA_DISABLED"];
  const isEnabled = disabled ? disabled === "false" : Boolean(env["AWS_EC2_METADATA_SERVICE_ENDPOINT"]);
  return isEnabled ? "the instance's role" : undefined;
}

function hasConfigFile(env: Environment): boolean {
  const home = env["HOME"] || env["USERPROFILE"];
  const path = env["AWS_CONFIG_FILE"] || (home && join(home, ".aws", "config"));
  return Boolean(path && existsSync(path));
}

/**
 * Undefined if the environment names neither a role nor a profile that could be used.
 * @throws USAGE if a role needs the add-on; UNAVAILABLE_STORAGE
 */
export async function findRoleKeys(env: Environment, region: string): Promise<RoleKeys | undefined> {
  const role = describeConfiguredRole(env);
  if (role === undefined && !(hasConfigFile(env) && findAddOn("aws", providerChainPackage))) return undefined;
  // The whole chain ends at the metadata service, so a profile alone gets only its own provider.
  const provider =
    role === undefined
      ? loadAddOn<{ fromIni: Provider }>("aws", "@aws-sdk/credential-provider-ini", providerChainPackage).fromIni
      : loadAddOn<{ defaultProvider: Provider }>("aws", providerChainPackage).defaultProvider;
  const options = { clientConfig: { region }, maxRetries: 2, ignoreCache: true, ec2MetadataV1Disabled: true };
  try {
    return await provider(options)();
  } catch (error) {
    // Only the name is shown: a provider's message may quote a token, or what a program printed.
    const source = role ?? `the profile ${env["AWS_PROFILE"] || "default"}`;
    const hint = "Try the same with Amazon's command: aws sts get-caller-identity";
    const message = `Amazon's provider gave no credentials for ${source} (${(error as Error).name}). ${hint}`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message);
  }
}
