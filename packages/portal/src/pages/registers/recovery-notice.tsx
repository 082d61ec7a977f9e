/** Tells everybody that a register's officers are to be replaced, or were replaced, without a second party. */
import type { RegisterRecovery } from "@attestry/core/client";
import { createRecoveryClient } from "@attestry/core/internal/recovery";
import { writeApproval } from "@attestry/core/register";
import type { VNode } from "preact";
import { ActionForm } from "../../parts/action-form.tsx";
import { Alert } from "../../parts/alert.tsx";
import { formatTime } from "../../parts/time.tsx";
import { signWithAnyPasskey } from "../../passkeys.ts";
import { useShell } from "../../shell.ts";
import { useRegisterTitles } from "../../use-profiles.ts";
import { useReloadable, useRemote } from "../../use-remote.ts";

interface RecoveryNoticeProps {
  /** Default: every register. */
  readonly register?: string | undefined;
  /** Whether it has the buttons to object and to acknowledge, in place of a link to them. */
  readonly canAnswer?: boolean;
}

export function RecoveryNotice({ register, canAnswer = false }: RecoveryNoticeProps): VNode {
  // An error is not shown here. If this request fails, the page's own requests fail too, and they show the problem.
  const { value = [], reload } = useReloadable(() => createRecoveryClient({ url: location.origin }).list());
  return (
    <>
      {value
        .filter((recovery) => register === undefined || recovery.register === register)
        .flatMap((recovery) =>
          recovery.announcements
            .filter(({ state }) => canAnswer || state !== "acknowledged")
            .map((announcement) => (
              <AnnouncementAlert
                key={announcement.id}
                register={recovery.register}
                announcement={announcement}
                onAnswered={canAnswer ? reload : undefined}
              />
            )),
        )}
    </>
  );
}

interface AnnouncementAlertProps {
  readonly register: string;
  readonly announcement: RegisterRecovery["announcements"][number];
  readonly onAnswered: (() => void) | undefined;
}

function AnnouncementAlert({ register, announcement, onAnswered }: AnnouncementAlertProps): VNode | null {
  const { language } = useShell();
  const titleOf = useRegisterTitles([register]);
  const { value: words } = useRemote(async () => {
    const loading =
      language === "es" ? import("../../words/es/recovery-notice.ts") : import("../../words/en/recovery-notice.ts");
    return (await loading).words;
  }, language);
  if (words === undefined) return null;
  const { id, state, successors, unreached, takesEffectAt } = announcement;
  const list = (names: readonly string[]): string => new Intl.ListFormat(language).format(names);
  const kind = state === "announced" ? "objection" : "acknowledgment";
  const isOpen = state === "announced" || state === "unacknowledged";
  const answer = (): Promise<unknown> =>
    createRecoveryClient({ url: location.origin }).submit({ register, kind, about: id }, async (hash) =>
      (await signWithAnyPasskey(hash)).map(writeApproval),
    );
  return (
    <Alert
      tone={isOpen ? "warning" : "info"}
      isStatic
      heading={`${titleOf(register)}: ${words.headings[state]}`}
      text={words.texts[state](list(successors), formatTime(new Date(takesEffectAt), language))}
    >
      {isOpen && unreached.length > 0 && <p>{words.unreached(list(unreached))}</p>}
      {isOpen && onAnswered === undefined && (
        <p>
          <a href="/staff/approvals">{words[kind].link}</a>
        </p>
      )}
      {isOpen && onAnswered !== undefined && (
        <ActionForm key={kind} words={words[kind]} label={words[kind].button} action={answer} onDone={onAnswered}>
          <p>{words[kind].intro}</p>
        </ActionForm>
      )}
    </Alert>
  );
}
