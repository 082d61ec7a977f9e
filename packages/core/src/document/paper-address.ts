/** The addresses that papers carry, as a QR code and as a trace in the file (docs/format/sealed-pdf.md#the-trace). */

export interface PaperLink {
  /** The whole address. Anybody can put any address on a paper. */
  readonly address: string;
  /** The page in a portal, with its query and fragment. It is always one of the pages that check a paper. */
  readonly page: string;
  /** `sealed`: a sealed PDF. `register`: a register's copy, extract or receipt. `entry`: an entry's certificate. */
  readonly kind: "sealed" | "register" | "entry";
  /** The record's number. */
  readonly subject: string;
}

const registerPage = /\/registers\/[\w-]+\/(?:copies|extracts|records)\/([^/]+)$/;
const entryPage = /\/entry\/(\d{1,16})$/;

/** Undefined for any text that is not the address of a paper. */
export function parsePaperLink(text: string): PaperLink | undefined {
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol)) return undefined;
  const linkTo = (path: string, kind: PaperLink["kind"], subject: string): PaperLink => ({
    address: url.href,
    page: `${path}${url.search}${url.hash}`,
    kind,
    subject,
  });
  const subject = url.searchParams.get("subject");
  if (subject && url.pathname.endsWith("/search")) return linkTo("/search", "sealed", subject);
  const [registerPath, number] = registerPage.exec(url.pathname) ?? [];
  if (registerPath && number) return linkTo(registerPath, "register", decodeSegment(number));
  const [entryPath, index] = entryPage.exec(url.pathname) ?? [];
  return entryPath && index ? linkTo(entryPath, "entry", index) : undefined;
}

/** Unlike `decodeURIComponent`, it leaves a wrong escape as it is. */
function decodeSegment(segment: string): string {
  return new URLSearchParams(`text=${segment.replaceAll(/[+&]/g, encodeURIComponent)}`).get("text") ?? segment;
}
