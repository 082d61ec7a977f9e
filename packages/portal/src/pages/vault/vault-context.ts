/** The context shared by all components of the page `vault`. */
import type { VaultClient, VaultObject } from "@attestry/core/client";
import type { words as en } from "../../words/en/vault.ts";

export type VaultWords = typeof en;

/** The props of every part of the page. */
export interface VaultContext {
  readonly words: VaultWords;
  readonly vault: VaultClient;
  /** As `vault`, but it waits as long as a part of a file may take on a slow connection. */
  readonly uploads: VaultClient;
  /** Unlike `hasPermission`, false for a permission that is limited to cases. */
  hasGlobalPermission(permission: string): boolean;
  isRegistrarOf(register: string): boolean;
  hasPermission(...permissions: readonly string[]): boolean;
}

/** The props of a part that shows or exports a stored file's content. */
export interface AccessProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly purpose: string;
  /** Called when the access is recorded. */
  onAccessed(): void;
}
