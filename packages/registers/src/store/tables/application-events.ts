/** The events of an application, as its row implies them. */
import type { ApplicationNote, NewsItem, RequestEvent, StoredApplication } from "./stored-types.ts";

export function isRequestEvent(state: string): state is RequestEvent {
  return state.startsWith("asked ");
}

/** An application's requests, by their events. */
export function requestEventsOf({ notes = [] }: Pick<StoredApplication, "notes">): Map<RequestEvent, ApplicationNote> {
  return new Map(notes.flatMap((note, index) => (note.kind === "request" ? [[`asked ${index}`, note] as const] : [])));
}

/** When the application had that event, in seconds of Unix time; undefined if it has no such time. */
export function timeOfEvent(
  state: NewsItem["state"],
  application: Pick<StoredApplication, "notes" | "signedAt" | "decidedAt">,
): number | undefined {
  if (isRequestEvent(state)) return requestEventsOf(application).get(state)?.time;
  return state === "waiting" ? application.signedAt : application.decidedAt;
}
