/** The footer of every page: help, the notices, and links for programs and experts. */

import type { VNode } from "preact";
import { isMirror } from "../mirror.ts";
import { useShell } from "../shell.ts";
import { AgencyContact } from "./agency-contact.tsx";
import { TimeZoneNote } from "./time.tsx";

const links = [
  ["help", "/help"],
  ["accessibility", "/accessibility"],
  ["privacy", "/privacy"],
  ["status", "/status"],
  ["manual", "/manual"],
  ["interface", "/docs"],
] as const;

export function Footer(): VNode {
  const { words } = useShell();
  return (
    <footer class="site-footer">
      <div class="sheet site-footer__row">
        <ul>
          {(isMirror ? ([["checkpoint", "log/checkpoint"]] as const) : links).map(([name, href]) => (
            <li key={name}>
              <a href={href}>{words.footer[name]}</a>
            </li>
          ))}
        </ul>
        <AgencyContact />
        <p>{words.footer.about}</p>
        <TimeZoneNote />
      </div>
    </footer>
  );
}
