/** What an extension's pages use: the session, loading, drafts and languages. */

export { currentLanguage } from "../language.ts";
export { officeRegisters } from "../office.ts";
export type { PageProps, Route } from "../page-props.ts";
export { listCounters, loadProfiles } from "../profiles.ts";
export { fetchAs, fetchSession, hasPermission, hasPermissionIn, type Session } from "../session.ts";
export { useNumberFormat, useShell } from "../shell.ts";
export { useAction } from "../use-action.ts";
export { useDraft, useDraftState } from "../use-draft.ts";
export { useRegisterTitles } from "../use-profiles.ts";
export { type Remote, useReloadable, useRemote } from "../use-remote.ts";
