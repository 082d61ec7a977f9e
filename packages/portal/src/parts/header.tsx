/** The header of every page: the agency, navigation, the signed-in user, the language. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { agency, siteName } from "../agency.ts";
import { languages } from "../language.ts";
import { findCurrentItem, listPublicMenu, type MenuItem, type MenuRegisters, menuLabelOf } from "../menu.ts";
import { isMirror } from "../mirror.ts";
import type { PortalExtension } from "../portal-extension.ts";
import type { Session } from "../session.ts";
import { useHasSessionEnded } from "../session-events.ts";
import { useShell } from "../shell.ts";
import { useRemote } from "../use-remote.ts";
import { publicRegisters, useViewer } from "../use-viewer.ts";
import { AgencyContact } from "./agency-contact.tsx";
import type { HeaderNoticesProps } from "./header-notices.tsx";
import { Icon } from "./icons.tsx";
import { NotarizeProgress } from "./notarize-progress.tsx";

const homeHref = isMirror ? location.pathname : "/";

/** None until it is known who is looking, so that staff are not shown the public's menu first. */
function listItems(
  { value: viewer, problem }: ReturnType<typeof useViewer>,
  sessionParts: SessionParts | false | undefined,
): MenuItem[] {
  if (isMirror) return [{ name: "verify", href: homeHref }];
  if (viewer === undefined && problem === undefined) return [];
  if (viewer?.session.signedIn !== true) return listPublicMenu(viewer?.registers ?? publicRegisters);
  return sessionParts ? sessionParts.listStaffMenu(viewer.session, viewer.registers, sessionParts.extensions) : [];
}

/** The code for sessions and notices, which a visitor of the front page does not need. */
interface SessionParts {
  readonly extensions: readonly PortalExtension[];
  listStaffMenu(session: Session, registers: MenuRegisters, extensions: readonly PortalExtension[]): MenuItem[];
  SessionNotices(): VNode;
  UserMenu(props: { readonly session: Session; readonly hasEnded: boolean }): VNode;
  HeaderNotices(props: HeaderNoticesProps): VNode;
}

export function Header({ loadSessionParts }: { readonly loadSessionParts: () => Promise<SessionParts> }): VNode {
  const { words, pageName, language, setLanguage } = useShell();
  const viewer = useViewer(); // errors are left for the page to report
  const session = viewer.value?.session;
  const hasEnded = useHasSessionEnded();
  const needsSessionParts = session?.signedIn === true || pageName !== "verify";
  const sessionParts = useRemote(async () => needsSessionParts && loadSessionParts(), String(needsSessionParts)).value;
  const items = listItems(viewer, sessionParts);
  const currentItem = findCurrentItem(items, location.pathname);
  const [isOpen, setOpen] = useState(false); // whether the menu for small screens is open
  useEffect(() => setOpen(false), [pageName]);
  return (
    <>
      <header class="site-header">
        <div class="site-header__contact">
          <div class="sheet">
            <AgencyContact />
          </div>
        </div>
        <div class="sheet site-header__row">
          <a class="site-header__name" href={session?.signedIn ? "/staff" : homeHref}>
            {agency?.seal ? <img src={agency.seal} alt="" height={48} /> : <Icon name="seal" size={32} />}
            {siteName}
          </a>
          <fieldset class="site-header__languages">
            <legend class="usa-sr-only">{words.language}</legend>
            {languages.map((code) => (
              <button
                key={code}
                type="button"
                lang={code}
                aria-pressed={code === language}
                onClick={() => setLanguage(code)}
              >
                {words.languages[code]}
              </button>
            ))}
          </fieldset>
          <button
            type="button"
            class="site-header__toggle"
            aria-expanded={isOpen}
            aria-controls="site-menu"
            onClick={() => setOpen(!isOpen)}
          >
            {words.menu}
          </button>
        </div>
        <div id="site-menu" class="sheet site-header__menu" data-open={isOpen}>
          <nav class="site-header__nav" aria-label={words.navigation}>
            {items.map((item) => (
              <a
                key={item.href}
                href={item.href}
                aria-current={item === currentItem ? "page" : undefined}
                onClick={() => setOpen(false)}
              >
                {menuLabelOf(item, { words, language })}
              </a>
            ))}
          </nav>
          {sessionParts && session?.signedIn === true && (
            <sessionParts.UserMenu session={session} hasEnded={hasEnded} />
          )}
          {session?.signedIn === false && (
            <div class="site-header__staff">
              <a href="/staff">{words.forStaff}</a>
            </div>
          )}
        </div>
        <NotarizeProgress />
        {sessionParts && (
          <sessionParts.HeaderNotices session={session} hasEnded={hasEnded} extensions={sessionParts.extensions} />
        )}
      </header>
      {sessionParts && <sessionParts.SessionNotices />}
    </>
  );
}
