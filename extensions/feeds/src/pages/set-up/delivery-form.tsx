/** The last steps of a feed's set-up: how the exports arrive, what the public gets, and saving it all. */

import { createAccessClient, type FeedSettings, type FeedState } from "@attestry/core/client";
import type { FeedMapping } from "@attestry/intake/feed";
import { fetchAs, type Session, useAction } from "@attestry/portal/internal/app";
import { Alert, Button, Checkbox, ChoiceField, ProblemAlert } from "@attestry/portal/internal/parts";
import type { MappingTarget } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { createFeedsClient } from "../feed-client.ts";
import type { FeedWords } from "../feed-frame.tsx";
import { PublicationField } from "./publication-field.tsx";

export interface SavedFeed {
  readonly feed: FeedState;
  /** The secret of a token that was made for the sending computer. It is shown once. */
  readonly secret: string | undefined;
}

interface DeliveryFormProps {
  readonly words: FeedWords;
  readonly session: Session;
  readonly target: MappingTarget;
  readonly earlier: FeedSettings | undefined;
  readonly hasFolder: boolean;
  /** Undefined while a question is open. */
  readonly mapping: FeedMapping | undefined;
  readonly repeatsFiles: boolean | undefined;
  onSaved(saved: SavedFeed): void;
}

const defaultOverdueHours = 36;

export function DeliveryForm({
  words: { setUp: words, publication, summary },
  session,
  target,
  earlier,
  hasFolder,
  mapping,
  repeatsFiles,
  onSaved,
}: DeliveryFormProps): VNode {
  const initialWay = (earlier ? earlier.folder !== undefined : hasFolder) ? "folder" : "sender";
  const [way, setWay] = useState<string>(initialWay);
  const [hours, setHours] = useState(earlier?.overdueHours ?? defaultOverdueHours);
  const [wantsNewToken, setWantsNewToken] = useState(false);
  // A feed that never chose gets no default, lest a change of one column close an index that the public uses.
  const [publishes, setPublishes] = useState<FeedSettings["publishes"]>(earlier?.publishes ?? "proofs");
  const { publishable } = target;
  // A second try after a refusal uses the token of the first.
  const newToken = useRef<{ readonly id: string; readonly token?: string }>(undefined);
  const { busy, error, run } = useAction();
  const lacksFolder = way === "folder" && !hasFolder;
  async function save(): Promise<void> {
    if (way === "sender" && (earlier?.sender === undefined || wantsNewToken)) {
      const access = createAccessClient({ url: location.origin, fetch: fetchAs(session) });
      newToken.current ??= await access.addToken({
        name: `Nightly export ${target.name}`.slice(0, 64),
        roles: ["creator"],
      });
    }
    const made = way === "sender" ? newToken.current : undefined;
    const sender = made?.id ?? (way === "sender" || way === initialWay ? earlier?.sender : undefined);
    const feed = await createFeedsClient(session).propose(target.name, {
      target: target.kind,
      ...(publishable && publishes && { publishes }),
      ...(way === "folder" && { folder: earlier?.folder ?? target.name.replaceAll(" ", "-") }),
      ...(sender && { sender }),
      ...(hours !== defaultOverdueHours && { overdueHours: hours }),
      ...(repeatsFiles !== undefined && { repeatsFiles }),
      mapping,
    });
    onSaved({ feed, secret: made?.token });
  }
  const hourOptions = [...new Set([defaultOverdueHours, 84, 192, hours])];
  return (
    <>
      <div class="feeds__fields">
        <ChoiceField
          id="way"
          label={words.way}
          error={lacksFolder ? words.noFolder : undefined}
          options={Object.entries(words.ways)}
          value={way}
          onChange={setWay}
        />
        <ChoiceField
          id="overdue"
          label={words.overdue}
          hint={words.overdueHint}
          options={hourOptions.map((option) => [String(option), words.hours(option)])}
          value={String(hours)}
          onChange={(value) => setHours(Number(value))}
        />
      </div>
      {way === "sender" && earlier?.sender !== undefined && (
        <Checkbox label={words.newToken} isChecked={wantsNewToken} onChange={setWantsNewToken} />
      )}
      {target.hasScans && <p>{summary.counter}</p>}
      {publishable && (
        <>
          <h2>{words.steps.publication}</h2>
          <PublicationField words={publication} publishable={publishable} value={publishes} onChange={setPublishes} />
        </>
      )}
      {earlier !== undefined && <p>{words.changeNote}</p>}
      {error?.code.startsWith("MALFORMED") ? (
        <Alert tone="warning" isSlim text={words.refused}>
          <p lang="en">{error.message}</p>
        </Alert>
      ) : (
        error && <ProblemAlert error={error} />
      )}
      <p class="buttons">
        <Button
          variant="primary"
          label={words.save}
          disabled={busy || lacksFolder || mapping === undefined}
          onClick={() => run(save)}
        />
      </p>
    </>
  );
}
