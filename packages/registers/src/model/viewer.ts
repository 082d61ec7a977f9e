/** The person or program that makes a request, and what has been prepared for them. */
import type { RegisterParty } from "@attestry/core/register";

export interface Viewer {
  /** The audiences that their account belongs to. */
  readonly roles: readonly ("officers" | "auditors")[];
  /** The keys that they have proved to hold: by a pass, by signing in, or by a signature in this request. */
  readonly parties: readonly RegisterParty[];
  /** The offices that are lost already, although the rules in force still list their holders. */
  readonly removals?: readonly Removal[];
}

export interface Removal {
  readonly register: string;
  readonly office: string;
  readonly party: RegisterParty;
}

declare const isShown: unique symbol;

/** A value that a view has prepared for its viewer. */
export type Shown<T> = T & { readonly [isShown]: true };
