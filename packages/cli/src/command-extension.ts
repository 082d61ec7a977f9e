/** What an extension adds to the command. Its entry file is loaded at every start, so it imports all else lazily. */
import type { NotaryStatus } from "@attestry/core/client";
import type { CommandEntry } from "./command.ts";
import type { TokenOptions } from "./settings/administrator-token.ts";
import type { Output } from "./terminal/output.ts";

export interface CommandExtension {
  readonly commands: readonly CommandEntry[];
  /** Reads what `attestry status` shows for the extension. */
  readStatus?(context: StatusContext): Promise<StatusPart>;
}

export interface StatusContext {
  readonly url: string;
  readonly tokenOptions: TokenOptions;
  readonly status: NotaryStatus;
  readonly style: Output["style"];
}

export interface StatusPart {
  /** The members to add to the output of `--json`. */
  readonly json: object;
  readonly lines: readonly string[];
}
