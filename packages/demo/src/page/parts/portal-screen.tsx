/**
 * A page of the real portal inside the tour, in a browser's frame. It is only looked at, so that it catches neither the
 * wheel nor the keyboard; its address opens it in full. `portal/framed-page.ts` is its counterpart within the frame.
 */
import type { RefObject, VNode } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { LanguageContext, useTexts } from "./language.ts";
import { offerFiles, whenFound, whenPresent } from "./operate-page.ts";
import { StaffLink } from "./portal-links.tsx";
import { useTour } from "./tour-client.ts";

const en = {
  live: "The county’s portal, live",
  open: "Open this page",
  stopped: "The server is stopped.",
  waiting: "Waiting for the file.",
  failed: "The file could not be checked here. Repeat the step.",
};
const es: typeof en = {
  live: "El portal del condado, en vivo",
  open: "Abrir esta página",
  stopped: "El servidor está detenido.",
  waiting: "A la espera del archivo.",
  failed: "No se pudo comprobar el archivo aquí. Repita el paso.",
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

/** The last attempt to drop files on a page. */
interface Drop {
  readonly page: Document;
  readonly names: string;
  readonly revision: unknown;
  readonly hasFailed: boolean;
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
  const [drop, setDrop] = useState<Drop>();
  const names = files?.join() ?? "";
  useEffect(() => {
    if (page === undefined) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const finish = (hasFailed: boolean): void => {
      if (!signal.aborted) setDrop({ page, names, revision, hasFailed });
    };
    if (files?.length)
      dropFiles(page, files, signal).then(
        () => finish(false),
        () => finish(true),
      ); // harmless: reported
    if (scrollTo !== undefined) void scrollPage(page, scrollTo, signal);
    return () => controller.abort();
  }, [page, names, scrollTo, revision]);
  const notice = page && findNotice(drop?.page === page ? drop : undefined, names, revision);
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
        {source !== undefined && (
          <iframe
            key={source.key}
            src={source.url}
            title={texts.live}
            data-staff={isForStaff}
            inert
            style={{ visibility: notice ? "hidden" : "visible" }}
            onLoad={({ currentTarget }) => showPage(currentTarget.contentDocument ?? undefined)}
          />
        )}
        <p role="status">
          {source === undefined ? demoState?.isRunning === false && texts.stopped : notice && texts[notice]}
        </p>
      </div>
    </figure>
  );
}

/** What is shown in place of a page whose verdict would be about other files. */
function findNotice(drop: Drop | undefined, names: string, revision: unknown): "waiting" | "failed" | undefined {
  if (drop === undefined) return undefined;
  if (drop.names !== names || drop.revision !== revision) return "waiting";
  return drop.hasFailed ? "failed" : undefined;
}

/** Resolves once the page has taken down its earlier verdict. */
async function dropFiles(page: Document, names: readonly string[], signal: AbortSignal): Promise<void> {
  const files = await Promise.all(names.map(fetchFile));
  const earlierVerdict = page.querySelector(".verdict");
  await offerFiles(page, files, signal);
  await whenFound(page, () => (earlierVerdict?.isConnected ? null : page), signal);
}

async function scrollPage(page: Document, scrollTo: string, signal: AbortSignal): Promise<void> {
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
