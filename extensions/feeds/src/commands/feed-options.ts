/** The options that the feed's commands share. */

import {
  addExamplesHelp,
  addOptions,
  notaryClientOptions,
  requiredTokenOptions,
  serverFlag,
} from "@attestry/cli/internal/commands";
import { createFeedClient, type FeedClient, type HttpOptions } from "@attestry/core/client";
import type { Command } from "commander";

export interface FeedOptions {
  readonly server?: string;
  readonly data?: string;
  readonly tokenFile?: string;
}

export function addFeedOptions(command: Command, role: string, examples: Record<string, string>): void {
  addOptions(command, {
    "--token-file <file>": `file with a token of the role ${role} (default: $ATTESTRY_TOKEN, or admin.token in the data folder)`,
    ...serverFlag,
    "--data <dir>": "the server's data folder (default: $ATTESTRY_DATA or ~/.attestry)",
    "--json": "print JSON",
  });
  addExamplesHelp(command, examples);
}

export function httpOptionsOf(options: FeedOptions, role: string): HttpOptions {
  return { ...notaryClientOptions(options.server), ...requiredTokenOptions(options, `a token with the role ${role}`) };
}

export const connect = (options: FeedOptions, role: string): FeedClient =>
  createFeedClient(httpOptionsOf(options, role));
