/**
 * A page of the real portal inside the tour, in a browser's frame. It is only looked at, so that it catches neither the
 * wheel nor the keyboard; its address opens it in full. `portal/framed-page.ts` is its counterpart within the frame.
 */
import type { RefObject, VNode } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { LanguageContext, useTexts } from "./language.ts";
import { offerFiles, whenPresent } from "./operate-page.ts";
import { StaffLink } from "./portal-links.tsx";
import { useTour } from "./tour-client.ts";

const en = { live: "The county’s portal, live", open: "Open this page", stopped: "The server is stopped." };
const es: typeof en = {
  live: "El portal del condado, en vivo",
  open: "Abrir esta página",
  stopped: "El servidor está detenido.",
};

export interface PortalScreenProps {
  readonly path: string;
  /** Shows the page as staff see it. Otherwise it is the public's, whoever is signed in. */
  readonly isForStaff?: boolean;
  /** The selector of the element to scroll to. */
  readonly scrollTo?: string | undefined;
  /** Files of the demo's folder, which are dropped on the page. */
  readonly files?: readonly string[] | undefined;
  /** Whenever this is another object, the files are dropped again, or a page without files is loaded again. */
  readonly revision?: unknown;
}

export function PortalScreen({ path, isForStaff = false, scrollTo, files, revision }: PortalScreenProps): VNode {
  const texts = useTexts({ en, es });
  const language = useContext(LanguageContext);
  const { demoState } = useTour();
  const figure = useRef<HTMLElement>(null);
  const isNear = useIsNear(figure);
  const [page, setPage] = useState<Document>();
  // A page that was loaded stays while the server is stopped.
  const [source, setSource] = useState<{ readonly url: string; readonly key: number }>();
  const isRunning = demoState?.isRunning === true;
  const canLoad = isNear && isRunning;
  const loaded = useRef<readonly unknown[]>([]);
  useEffect(() => {
    const wanted = [`${path}?lang=${language}`, files === undefined && revision] as const;
    if (!canLoad || wanted.every((value, index) => value === loaded.current[index])) return;
    loaded.current = wanted;
    setPage(undefined);
    setSource((previous) => ({ url: wanted[0], key: (previous?.key ?? 0) + 1 }));
  }, [canLoad, path, language, revision]);
  useEffect(() => {
    if (page === undefined) return undefined;
    const controller = new AbortController();
    // harmless: optional; the step's own result says the same
    operate(page, files ?? [], scrollTo, controller.signal).catch(() => {});
    return () => controller.abort();
  }, [page, files?.join(), scrollTo, revision]);
  function showPage(loadedPage: Document | undefined): void {
    if (loadedPage?.location.pathname === "/tour") {
      // The server stopped just before, and the demo answered with the tour. The page is loaded once it runs again.
      loaded.current = [];
      setSource(undefined);
    } else setPage(loadedPage);
  }

  return (
    <figure class="card screen" ref={figure}>
      <figcaption class="screen__bar">
        <span>{texts.live}</span>
        {isForStaff ? <StaffLink href={path}>{texts.open}</StaffLink> : <a href={path}>{texts.open}</a>}
      </figcaption>
      <div class="screen__glass">
        {source === undefined ? (
          demoState?.isRunning === false && <p>{texts.stopped}</p>
        ) : (
          <iframe
            key={source.key}
            src={source.url}
            title={texts.live}
            data-staff={isForStaff}
            inert
            onLoad={({ currentTarget }) => showPage(currentTarget.contentDocument ?? undefined)}
          />
        )}
      </div>
    </figure>
  );
}

async function operate(
  page: Document,
  names: readonly string[],
  scrollTo: string | undefined,
  signal: AbortSignal,
): Promise<void> {
  if (names.length > 0) await offerFiles(page, await Promise.all(names.map(fetchFile)), signal);
  if (scrollTo === undefined) return;
  const { top } = (await whenPresent(page, scrollTo, signal)).getBoundingClientRect();
  // Not `scrollIntoView`, which would scroll the tour too.
  page.defaultView?.scrollBy({ top: top - 24, behavior: "instant" });
}

async function fetchFile(name: string): Promise<File> {
  const response = await fetch(`/tour/api/files/${name}`);
  if (!response.ok) throw new Error(`The demo has no file ${name}.`);
  const content = await response.blob();
  return new File([content], name, { type: content.type });
}

/** Whether the element is on the screen or about to be. Only such pages are loaded. */
function useIsNear(element: RefObject<HTMLElement | null>): boolean {
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setNear(entries.at(-1)?.isIntersecting === true), {
      rootMargin: "600px 0px",
    });
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return isNear;
}
