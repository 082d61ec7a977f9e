/** Whether an order was served, and whether that was since the court's last change (docs/format/standing.md#court-orders). */
import type { OrderStatus } from "@attestry/core/client";
import { unlessRemoved } from "@attestry/core/internal/register";

/** What one step says about service, or that it changes the order's terms. */
export interface ServiceEvent {
  /**
   * A `correction` replaces the day of the service that was recorded last. A `withdrawal` takes back every service but
   * the one whose day it gives.
   */
  readonly kind: "change" | "service" | "correction" | "withdrawal";
  /** The day on which the step was registered. An import has none. */
  readonly day: string | undefined;
  /** The day of service that the step sets, as it is stored. */
  readonly value?: string | undefined;
}

interface DatedEvent {
  readonly day: string | undefined;
  readonly position: number;
}

/** A service may be recorded late, so the days decide. The order of recording decides only within one day. */
function compareEvents(a: DatedEvent, b: DatedEvent): number {
  return (a.day ?? "").localeCompare(b.day ?? "") || a.position - b.position;
}

function listServices(events: readonly ServiceEvent[]): DatedEvent[] {
  let services: DatedEvent[] = [];
  for (const [position, event] of events.entries()) {
    if (event.kind === "change") continue;
    const day = unlessRemoved(event.value);
    const isRemoved = day !== event.value;
    const service = { day: day ?? event.day, position };
    if (event.kind === "withdrawal")
      services = day === undefined ? [] : [services.find((earlier) => earlier.day === day) ?? service];
    else if (event.kind === "service") services.push(service);
    else if (isRemoved) services.pop();
    else {
      const corrected = services.pop();
      services.push({ ...service, position: corrected?.position ?? position });
    }
  }
  return services;
}

/** @param events in the order of their steps */
export function describeService(events: readonly ServiceEvent[]): {
  readonly service: OrderStatus["service"];
  readonly servedOn: string | undefined;
} {
  const latest = listServices(events).sort(compareEvents).at(-1);
  if (latest === undefined) return { service: "none", servedOn: undefined };
  const isChangedSince = events.some(
    ({ kind, day }, position) => kind === "change" && compareEvents({ day, position }, latest) > 0,
  );
  return { service: isChangedSince ? "served_before_change" : "served", servedOn: latest.day };
}
