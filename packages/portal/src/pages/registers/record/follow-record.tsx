/** Alerts by mail, and an Atom feed for any feed reader. Both report applications before they are registered. */
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { ShareButtons } from "../../../parts/share-buttons.tsx";
import { useShell } from "../../../shell.ts";
import type { RegisterWords } from "../display-context.ts";
import { MailAlerts } from "../mail-alerts.tsx";
import { feedHref } from "../register-hrefs.ts";
import "../../../style/share.scss";

export interface FollowRecordProps {
  readonly words: RegisterWords;
  readonly register: string;
  readonly number: string;
}

export function FollowRecord({ words, register, number }: FollowRecordProps): VNode {
  const { follow, terms } = words;
  const { language } = useShell();
  const href = new URL(feedHref(register, number) + (language === "en" ? "" : `?lang=${language}`), location.href).href;
  useEffect(() => {
    const link = document.createElement("link"); // where feed readers look for it
    Object.assign(link, { rel: "alternate", type: "application/atom+xml", href });
    document.head.append(link);
    return () => link.remove();
  }, [href]);
  return (
    <section aria-labelledby="follow">
      <h2 id="follow">{follow.heading}</h2>
      <MailAlerts words={terms.mail} register={register} record={number} />
      <details>
        <summary>{follow.feed}</summary>
        <p>{follow.text}</p>
        <p class="hand-over__link">
          <a href={href}>{href}</a>
        </p>
        <ShareButtons words={terms.handOver} copyLabel={terms.handOver.copy} text={href} />
      </details>
    </section>
  );
}
