/** What an extension adds to the portal. Pages get the extensions from a context, and never name one. */
import type { NotaryStatus } from "@attestry/core/client";
import { type Context, createContext, type VNode } from "preact";
import { useContext } from "preact/hooks";
import type { Language } from "./language.ts";
import type { PageEntry } from "./page-entry.ts";
import { hasPermissionIn, type Session } from "./session.ts";
import type { Tally } from "./tally.ts";
import type { words as previewWords } from "./words/en/previews.ts";

/** Every page but the front page loads this value, and so does the build. It must load its pages' code on demand. */
export interface PortalExtension {
  readonly pages: readonly PageEntry[];
  readonly links: readonly StaffLink[];
  /** A warning for the header of the staff's pages. */
  findAlarm?(status: NotaryStatus, session: Session): ExtensionLink | undefined;
  loadWayToBegin(): Promise<WayToBegin>;
  readonly queues?: QueueGroup;
  /** A next step for an administrator who has just made that register. */
  linkForNewRegister?(register: string): ExtensionLink;
  /** The panel of a proposal that approves a feed. */
  describeProposedFeed?(register: string, proposal: string): Promise<VNode>;
}

export interface ExtensionLink {
  readonly href: string;
  readonly label: Readonly<Record<Language, string>>;
}

export interface StaffLink extends ExtensionLink {
  readonly place: "menu" | "home" | "admin";
  /** Only those who have it see the link. */
  readonly permission: string;
}

/** A card on a new office's home page. */
export interface WayToBegin {
  readonly href: string;
  readonly preview: keyof typeof previewWords.reasons;
  readonly words: Readonly<Record<Language, Readonly<Record<"title" | "text" | "action", string>>>>;
  isTaken(session: Session): Promise<boolean>;
}

/** Queues for the staff's home and work queue. The link stands in for them if they cannot be listed. */
export interface QueueGroup extends ExtensionLink {
  list(session: Session): Promise<ExtensionQueue[]>;
}

export interface ExtensionQueue {
  readonly href: string;
  titleIn(language: Language, registerTitleOf: (register: string) => string): string;
  load(): Promise<Tally>;
}

export const ExtensionsContext: Context<readonly PortalExtension[]> = createContext<readonly PortalExtension[]>([]);

export function useExtensions(): readonly PortalExtension[] {
  return useContext(ExtensionsContext);
}

/** The extensions' links that this person finds in that place. */
export function listStaffLinks(
  extensions: readonly PortalExtension[],
  place: StaffLink["place"],
  session: Session,
): StaffLink[] {
  return extensions
    .flatMap(({ links }) => links)
    .filter((link) => link.place === place && hasPermissionIn(session, undefined, link.permission));
}
