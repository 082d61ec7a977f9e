/** When, by whom and by which recorded paper a document was ended or disputed, or until when it holds. */
import type { OrderStatus, Standing } from "@attestry/core/client";
import type { VNode } from "preact";
import { useShell } from "../shell.ts";
import { useRemote } from "../use-remote.ts";
import type { verdicts } from "../words/en/verdicts.ts";
import { formatIsoDate, Time } from "./time.tsx";

interface StandingDetailsProps {
  readonly words: typeof verdicts;
  readonly standing: Standing;
  /** The paper's register. With it, the release or the court's order is a link. */
  readonly register?: string | undefined;
}

export function StandingDetails(props: StandingDetailsProps): VNode {
  const { standing } = props;
  const order = standing.state === "unknown" ? undefined : standing.order;
  const hasInstruments = "laterInstruments" in standing || "changedInstruments" in standing;
  return (
    <>
      <Dates {...props} />
      {hasInstruments && <LazyInstruments {...props} />}
      {order && <LazyOrderNotes order={order} />}
    </>
  );
}

function LazyInstruments(props: StandingDetailsProps): VNode | null {
  const { value: code } = useRemote(() => import("./later-instruments.tsx"), "instruments");
  return code ? <code.StandingInstruments {...props} /> : null;
}

function LazyOrderNotes({ order }: { readonly order: OrderStatus }): VNode | null {
  const { value: code } = useRemote(() => import("./order-notes.tsx"), "order");
  return code ? <code.OrderNotes order={order} /> : null;
}

function Dates({ words: { standing: words, facts }, standing, register }: StandingDetailsProps): VNode | null {
  const { language } = useShell();
  if (standing.state === "unknown") return null;
  if (standing.lastDay !== undefined) {
    const day = formatIsoDate(standing.lastDay, language) ?? standing.lastDay;
    return <p>{standing.state === "in_force" ? words.until(day) : words.lastDay(day)}</p>;
  }
  if (standing.state === "in_force") return null;
  const { reason, at, by, instrument, note } = standing;
  const instrumentText = instrument && (reason === "void" ? words.order(instrument) : words.release(instrument));
  const href =
    register && instrument && `/registers/${[register, "records", instrument].map(encodeURIComponent).join("/")}`;
  return (
    <>
      {at !== undefined && (
        <p>
          {standing.state === "disputed" ? words.withdrawnSince : words.since} <Time at={at} />.
          {by !== undefined && (
            <>
              {" "}
              {words.by}: <bdi>{by}</bdi>.
            </>
          )}
          {note !== undefined && (
            <>
              {" "}
              {facts.reason}: <q>{note}</q>
            </>
          )}
        </p>
      )}
      {instrumentText && <p>{href ? <a href={href}>{instrumentText}</a> : instrumentText}</p>}
    </>
  );
}
