/** The part of `attestry init` for a backup on S3: it completes the bucket's settings, and tries them. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { SettingValue } from "@attestry/platform/internal/settings-file";
import { settingsByName } from "@attestry/platform/internal/settings-schema";
import { describeLockWarning, tryBucket } from "@attestry/server/internal/set-up";
import {
  type BucketVariables,
  listBucketLocations,
  readBucketVariables,
  toBucketSettings,
} from "../backup/bucket-settings.ts";
import type { Prompt } from "../terminal/prompts.ts";
import { type CliValues, parseAnswer } from "./init-questions.ts";

type Answers = Readonly<Record<string, SettingValue>>;

export interface BucketAnswers {
  readonly answers: Answers;
  readonly keyFile: BucketVariables["keyFile"];
  readonly notes: readonly string[];
}

const defaultAnswers = { backupEndpoint: "none", backupRegion: "us-east-1", backupCredentialsFile: "none" };

/**
 * Adds what the terminal's variables say, since a service will not see them, and asks for the rest. Writes nothing on
 * this machine.
 * @throws as `tryBucket`
 */
export async function completeBucket(
  earlierAnswers: Answers,
  cliValues: CliValues,
  data: string,
  prompt?: Prompt,
): Promise<BucketAnswers> {
  const locations = listBucketLocations(earlierAnswers);
  const { settings, names, keyFile } = readBucketVariables({ ...cliValues, ...earlierAnswers }, data);
  const answers = { ...earlierAnswers };
  for (const [name, defaultAnswer] of Object.entries(defaultAnswers)) {
    if (prompt === undefined || locations.length === 0 || (cliValues[name] ?? settings[name]) !== undefined) continue;
    const parse = (text: string): SettingValue | undefined =>
      text === "none" ? undefined : parseAnswer(name, text, data);
    const answer = parse(await prompt(settingsByName.get(name)?.question ?? "", defaultAnswer, parse));
    if (answer !== undefined) answers[name] = answer;
  }
  const notes = new Set<string>();
  for (const location of locations) {
    const locks = await tryBucket(location, { bucket: toBucketSettings(answers) }).catch(throwWithOptions);
    const warning = describeLockWarning(locks);
    if (warning !== undefined) notes.add(`Warning: ${warning}`);
  }
  if (names.length > 0) notes.add(`The settings now take the place of these variables: ${names.join(", ")}.`);
  if (keyFile !== undefined) notes.add(`The bucket's access key is kept in ${keyFile.path}.`);
  return { answers: { ...answers, ...settings }, keyFile, notes: [...notes] };
}

function throwWithOptions(cause: unknown): never {
  if (!isAttestryError(cause)) throw cause;
  const message = `The backup's bucket cannot be used, so nothing was set up. ${cause.message} Its options are --backup-endpoint, --backup-region and --backup-credentials-file.`;
  throw new AttestryError(cause.code, message, { cause });
}
