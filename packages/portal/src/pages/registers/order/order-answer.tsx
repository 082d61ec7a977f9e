/** The page behind the QR code of an order's certified copy. An officer needs only the phone's first screen. */
import type { AttestryError } from "@attestry/core";
import { choiceLabel, profileLabelOf } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { AgencyContact } from "../../../parts/agency-contact.tsx";
import { AskedAt } from "../../../parts/asked-at.tsx";
import { LabeledRows } from "../../../parts/labeled-rows.tsx";
import { OrderNotes } from "../../../parts/order-notes.tsx";
import { type OrderWords, orderHeadlineOf, useOrderWords } from "../../../parts/order-words.ts";
import { appearanceOf, type Headline } from "../../../parts/verdict-headline.ts";
import { loadProfiles } from "../../../profiles.ts";
import { useShell } from "../../../shell.ts";
import { useCurrentAnswer } from "../../../use-current-answer.ts";
import { loadTrustInput } from "../../../verify/trust-store.ts";
import { requestVerification } from "../../../verify/verifier.ts";
import type { VerifyResult } from "../../../verify/verify-messages.ts";
import { Notice } from "../notice.tsx";

interface OrderAnswerProps {
  readonly register: string;
  readonly number: string;
  /** The value of `order` in the address. */
  readonly code: string;
}

export function OrderAnswer({ register, number, code }: OrderAnswerProps): VNode {
  const { language } = useShell();
  const { words, formatDay } = useOrderWords();
  const copy = { register, record: number, order: code };
  const { value, problem, times, isOld } = useCurrentAnswer(
    () =>
      Promise.all([
        requestVerification({ notary: location.origin, trust: loadTrustInput(), copy }),
        loadProfiles([register]),
      ]),
    code,
    ([result]) => result,
  );
  const [result, [profile] = []] = value ?? [];
  const lastStanding = result?.standing ?? (problem && ({ state: "unknown", cause: "unanswered" } as const));
  const standing = isOld && lastStanding?.state === "in_force" ? undefined : lastStanding;
  // Anybody can write any number into the address, so the page shows only the one that the register gives.
  const steps = result?.verdict === "verified" ? (result.behindSteps ?? []) : [];
  const step = steps.findLast(({ record }) => record === number) ?? steps.at(-1);
  const rows = (step?.caption ?? []).map(({ name, value }) => ({
    label: profileLabelOf(profile, "fields", name, language),
    value: name === "entered-on" ? formatDay(value) : choiceLabel(profile, name, value, language),
  }));
  const headline =
    standing && (failureHeadlineOf(words, result, problem) ?? orderHeadlineOf(words, standing, formatDay));
  return (
    <div class="registers answer" data-standing={standing?.state}>
      <h1>
        <bdi>{step === undefined ? words.unnumberedHeading : words.heading(step.record)}</bdi>
      </h1>
      <div role="status">
        {standing && headline ? (
          <Notice {...appearanceOf({ outcome: "verified", standing })} heading={headline.title}>
            <p>{headline.sentence}</p>
            {step?.isAncillary && (
              <p>
                <strong>{words.ancillary}</strong>
              </p>
            )}
            {standing.state !== "unknown" && standing.order && <OrderNotes order={standing.order} />}
            <AskedAt times={times} />
          </Notice>
        ) : (
          <p>{words.loading}</p>
        )}
      </div>
      {rows.length > 0 && (
        <>
          <h2>{words.compare}</h2>
          <LabeledRows rows={rows} />
        </>
      )}
      {standing && (
        <p>
          {words.host(location.host)} {words.otherFiles}
        </p>
      )}
      <AgencyContact />
    </div>
  );
}

/** Why there is no answer about the order. An officer must be able to tell a dead zone from a forged copy. */
function failureHeadlineOf(
  words: OrderWords,
  result: VerifyResult | undefined,
  problem: AttestryError | undefined,
): Headline | undefined {
  if (result?.verdict === "not_found") return words.unknownCode;
  // Without a network, the verifier itself may fail to load.
  const isUnreachable = result?.contact === "unreachable" || problem?.code === "FATAL_INTERNAL";
  return isUnreachable && result?.standing.state !== "ended" ? words.noConnection : undefined;
}
