/** What a feed or a webhook says of an event of an application. */
import type { RegisterNews } from "@attestry/core/client";
import { toIsoTime } from "@attestry/platform/internal/system";
import { type NewsItem, noteEventsOf } from "../store/register-store.ts";
import { newsOf } from "../store/state/due-alerts.ts";
import { toVisibleReason, type ViewerRelation } from "./application-view.ts";

/**
 * Undefined for an event that is not for a feed: only the parties are told of a request, by mail. An overtaken
 * application counts as lodged again, since it needs its approvals again.
 */
export function toVisibleNews(row: NewsItem, relation: ViewerRelation, baseUrl: string): RegisterNews | undefined {
  const item = newsOf(row, relation.application);
  if (item === undefined) return undefined;
  const { id, record, application: number, state, reason: message, time } = item;
  if (noteEventsOf(relation.application).get(state)?.kind === "request") return undefined;
  const { register, name: step } = relation.application.step;
  const { message: reason } = toVisibleReason({ message }, relation);
  const link = `${baseUrl}/registers/${encodeURIComponent(register)}/applications/${number}`;
  const type = state === "registered" || state === "refused" ? state : "lodged";
  return {
    id,
    type,
    register,
    record,
    application: number,
    step,
    ...(state === "refused" && { reason }),
    time: toIsoTime(time),
    link,
  };
}
