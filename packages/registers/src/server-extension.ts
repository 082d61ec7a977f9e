/** What an optional part gives to the server as one value. The server's `extensions.ts` lists these values. */

import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { CodeDefinition, Facts, Feature, RoutesByHeading } from "@attestry/notary/internal/feature";
import type { Notary } from "@attestry/notary/internal/notary";
import type { Notices } from "@attestry/notary/internal/notices";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { Vault } from "@attestry/vault/internal/vault";
import type { Logger } from "pino";
import type { Registers } from "./registers.ts";
import type { FeedFacts } from "./store/state/register-context.ts";

export interface ServerExtension<Code extends string = string> extends Pick<Feature<unknown>, "collections"> {
  /** What the findings of its checks mean. */
  readonly codes: Readonly<Record<Code, CodeDefinition>>;
  /** Runs while the registers open. Without it, they withhold every record of a register that was ever fed. */
  createFeedFacts?(
    deps: Pick<ExtensionDeps, "notary" | "access">,
    deriveSecret: (purpose: string) => Promise<string>,
  ): FeedFacts;
  /** Runs after all features have opened. Returns undefined if it cannot work on this notary. */
  open(deps: ExtensionDeps): Promise<OpenExtension<Code> | undefined>;
}

export interface ExtensionDeps {
  readonly options: { readonly feedsFolder?: string | undefined };
  readonly folder: DataFolder;
  readonly notary: Notary;
  readonly access: AccessControl;
  readonly notices: Notices;
  readonly vault: Vault;
  /** Undefined if the notary runs without registers. */
  readonly registers: Registers | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

export interface Finding<Code extends string> extends Facts {
  readonly code: Code;
}

export interface OpenExtension<Code extends string = string> {
  readonly routes: RoutesByHeading<unknown>;
  /** By their names. They also run while the server starts, so they must be quick. */
  readonly checks: Readonly<Record<string, () => Promise<Finding<Code>[]>>>;
  /** The status shows it as `guardAlarm`. */
  hasPendingAlarm?(): boolean;
  /** Begins its own work, once no restore awaits its decision. Each task then asks `notary.gate`. */
  start?(): void;
  /** Runs before a restore is confirmed. Must be safe to repeat. */
  noteRestore?(): Promise<void>;
  close(): Promise<void>;
}
