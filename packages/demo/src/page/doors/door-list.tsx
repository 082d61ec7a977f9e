/** The doors: each opens the real portal as one of the county's people, at work that waits for them. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { DoorName } from "../../stage/office-protocol.ts";
import { doorNames } from "../../stage/tour-protocol.ts";
import { Icon } from "../parts/icon.tsx";
import { useTexts } from "../parts/language.ts";
import { ApiError, useTour } from "../parts/tour-client.ts";
import { enterDoor, forgetVisit, readVisit } from "../parts/visit.ts";
import { doorTexts } from "./door-texts.ts";

const en = {
  title: "Play a role in the county’s portal",
  opening: "Opening…",
  failed: "The demo could not sign you in.",
  demoUnreachable: "The demo is not responding. Start it again in your terminal.",
};
const es: typeof en = {
  title: "Asuma un papel en el portal del condado",
  opening: "Abriendo…",
  failed: "La demo no pudo iniciar su sesión.",
  demoUnreachable: "La demo no responde. Iníciela de nuevo en su terminal.",
};

export function DoorList(): VNode {
  const texts = useTexts({ en, es });
  const doors = useTexts(doorTexts);
  const { demoState, notifyChange } = useTour();
  const [openingDoor, setOpeningDoor] = useState<DoorName>();
  const [error, setError] = useState<unknown>();
  useEffect(() => {
    if (demoState !== undefined && readVisit()?.county !== demoState.county) forgetVisit();
  }, [demoState?.county]);

  async function open(door: DoorName): Promise<void> {
    if (openingDoor !== undefined) return;
    setOpeningDoor(door);
    setError(undefined);
    try {
      location.assign(await enterDoor(door));
    } catch (cause) {
      setError(cause);
      notifyChange();
    }
    setOpeningDoor(undefined);
  }

  return (
    <section aria-labelledby="doors-title">
      <h3 id="doors-title">{texts.title}</h3>
      <ul class="doors">
        {doorNames.map((door) => (
          <li key={door}>
            <button type="button" class="door" aria-busy={door === openingDoor} onClick={() => open(door)}>
              <span class="door__symbol">
                <Icon name={door} />
              </span>
              <strong>{doors[door].title}</strong>{" "}
              <span class="door__person">{door === openingDoor ? texts.opening : demoState?.people[door]}</span>{" "}
              <span class="door__task">{doors[door].task}</span>
            </button>
          </li>
        ))}
      </ul>
      <p role="alert" class="doors__failure">
        {error instanceof ApiError ? (
          <>
            {texts.failed} <span lang="en">{error.message}</span>
          </>
        ) : (
          error !== undefined && texts.demoUnreachable
        )}
      </p>
    </section>
  );
}
