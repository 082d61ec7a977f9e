/** The events of an application, as its row implies them. */
import type { ApplicationNote, NewsItem, NoteEvent, StoredApplication } from "./stored-types.ts";

const eventNames: Readonly<Partial<Record<ApplicationNote["kind"], "asked" | "overtaken">>> = {
  request: "asked",
  overtaken: "overtaken",
};

/** The notes that an application's parties are told of, by their events. */
export function noteEventsOf({
  notes = [],
}: Pick<StoredApplication, "notes">): Map<NewsItem["state"], ApplicationNote> {
  const events = new Map<NoteEvent, ApplicationNote>();
  for (const [index, note] of notes.entries()) {
    const name = eventNames[note.kind];
    if (name !== undefined) events.set(`${name} ${index}`, note);
  }
  return events;
}

/** When the application had that event, in seconds of Unix time; undefined if it has no such time. */
export function timeOfEvent(
  state: NewsItem["state"],
  application: Pick<StoredApplication, "notes" | "signedAt" | "decidedAt">,
): number | undefined {
  if (state === "waiting") return application.signedAt;
  if (state === "registered" || state === "refused") return application.decidedAt;
  return noteEventsOf(application).get(state)?.time;
}
