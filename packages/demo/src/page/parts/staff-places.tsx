/** Buttons that open pages of the portal as the county's administrator. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useTexts } from "./language.ts";
import { useTour } from "./tour-client.ts";
import { signInAsAdministrator } from "./visit.ts";

interface StaffPlacesProps {
  /** Each button's name and description, by its key. */
  readonly places: Readonly<Record<string, readonly string[]>>;
  /** Resolves with the page's path, once its records exist. */
  preparePage(key: string): Promise<string>;
}

const en = { opening: "One moment…", failed: "The county’s server is not responding." };
const es: typeof en = { opening: "Un momento…", failed: "El servidor del condado no responde." };

export function StaffPlaces({ places, preparePage }: StaffPlacesProps): VNode {
  const texts = useTexts({ en, es });
  const { notifyChange } = useTour();
  const [state, setState] = useState<keyof typeof en>();

  async function openAsStaff(key: string): Promise<void> {
    setState("opening");
    try {
      const path = await preparePage(key);
      await signInAsAdministrator();
      setState(undefined);
      location.assign(path);
    } catch {
      setState("failed"); // harmless: reported
      notifyChange();
    }
  }

  return (
    <>
      <ul class="places">
        {Object.entries(places).map(([key, [name, description]]) => (
          <li key={key}>
            <button type="button" onClick={() => openAsStaff(key)}>
              <strong>{name}</strong> {description}
            </button>
          </li>
        ))}
      </ul>
      <p role="alert">{state && texts[state]}</p>
    </>
  );
}
