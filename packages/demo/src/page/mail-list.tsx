/** The mail that the county has sent. It is shown as text, and only addresses of the demo itself become links. */
import { localeOf } from "@attestry/core/internal/format";
import type { VNode } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import type { SentMail } from "../stage/office-protocol.ts";
import { LanguageContext, useTexts } from "./parts/language.ts";
import { useRemote, useTour } from "./parts/tour-client.ts";

const en = {
  title: "The county’s sent email",
  intro: "No email leaves this computer. Every message appears here, newest first, with working links.",
  to: "To",
  none: "The county has sent no email yet.",
};
const es: typeof en = {
  title: "El correo enviado por el condado",
  intro: "Ningún correo sale de esta computadora. Llega aquí, el más reciente primero, y sus enlaces funcionan.",
  to: "Para",
  none: "El condado aún no ha enviado ningún correo.",
};
const refreshMs = 2000;

export function MailList(): VNode {
  const texts = useTexts({ en, es });
  const language = useContext(LanguageContext);
  const timeZone = useTour().demoState?.timeZone;
  const [refreshCount, setRefreshCount] = useState(0);
  const remote = useRemote<readonly SentMail[]>("mail", refreshCount);
  // A link in one mail may ask for a code, which comes in the next.
  useEffect(() => {
    const timer = setTimeout(() => setRefreshCount((count) => count + 1), refreshMs);
    return () => clearTimeout(timer);
  }, [remote]);
  const mails = remote.value;
  return (
    <>
      <div class="hero">
        <div class="sheet">
          <h1>{texts.title}</h1>
          <p class="intro">{texts.intro}</p>
        </div>
      </div>
      <div class="sheet">
        <div class="card mails">
          {mails?.length === 0 && <p class="mail">{texts.none}</p>}
          {mails
            ?.map(({ to, subject, text, time }, index) => (
              <details key={index} class="mail" open={index === mails.length - 1}>
                <summary>
                  <strong>{subject}</strong>{" "}
                  <span class="label">
                    {texts.to} {to.join(", ")} ·{" "}
                    {new Date(time).toLocaleString(localeOf(language), {
                      dateStyle: "long",
                      timeStyle: "long",
                      timeZone,
                    })}
                  </span>
                </summary>
                <p>{withLinks(text)}</p>
              </details>
            ))
            .reverse()}
        </div>
      </div>
    </>
  );
}

/** The demo may have had another port when it sent the mail, so a link leads to the same path on this one. */
function withLinks(text: string): (VNode | string)[] {
  return text.split(/(http:\/\/localhost:\d+\/\S*[^\s.,;:)])/).map((part, index) => {
    if (index % 2 === 0) return part;
    const href = part.replace(/^http:\/\/localhost:\d+/, location.origin);
    return (
      <a key={index} href={href} target="_blank" rel="noopener">
        {href}
      </a>
    );
  });
}
