/** What the guard adds to the portal. */
import { definePage } from "@attestry/portal/internal/define-page";
import type { ExtensionLink, PortalExtension } from "@attestry/portal/internal/extension";
import { words as en } from "./words/en/guard-links.ts";
import { words as es } from "./words/es/guard-links.ts";

const pageLink: ExtensionLink = { href: "/guards", label: { en: en.page, es: es.page } };
const alarmLink: ExtensionLink = { href: "/guards", label: { en: en.alarm, es: es.alarm } };

export const guardPortal: PortalExtension = {
  pages: [
    definePage("guards", /^\/guards$/, () => import("./pages/index.tsx"), {
      en: () => import("./words/en/guards.ts"),
      es: () => import("./words/es/guards.ts"),
    }),
  ],
  links: [
    { ...pageLink, place: "menu", permission: "audit:run" },
    { ...pageLink, place: "home", permission: "guard:read" },
  ],
  findAlarm: ({ guardAlarm }, { permissions }) =>
    guardAlarm === true && permissions.includes("guard:read") ? alarmLink : undefined,
  loadWayToBegin: async () => (await import("./pages/way-to-begin.ts")).wayToBegin,
};
