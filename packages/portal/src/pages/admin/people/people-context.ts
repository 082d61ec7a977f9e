/** The context shared by the components of the section `people`. */
import type { StaffInvitation, StaffMember } from "@attestry/core/client";
import type { StaffClient } from "@attestry/core/internal/staff-client";
import type { words as en } from "../../../words/en/people.ts";
import type { RegisterOffices } from "../../staff/fetch-offices.ts";
import type { AdminContext, AdminWords } from "../admin-context.ts";

export interface PeopleContext extends Pick<AdminContext, "session"> {
  readonly words: typeof en;
  /** The page's words, with this section's errors. */
  readonly adminWords: AdminWords;
  readonly staffClient: StaffClient;
  readonly people: readonly StaffMember[];
  readonly registers: readonly RegisterOffices[];
  /** Reports a success, and reads the staff again. */
  onChange(): void;
  reload(): void;
}

export interface MemberProps {
  readonly context: PeopleContext;
  readonly person: StaffMember;
  onInvited(invitation: StaffInvitation): void;
}

export function registerTitle({ registers }: PeopleContext, register: string): string {
  return registers.find(({ rules }) => rules.register === register)?.title ?? register;
}
