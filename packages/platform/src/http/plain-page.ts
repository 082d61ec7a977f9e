/** Pages that the server writes itself: no external assets, and no script unless the page brings its own. */
import { createHash } from "node:crypto";
import type { FastifyReply } from "fastify";

const style = `
body{font:16px/1.5 system-ui,sans-serif;max-width:52rem;margin:2rem auto;padding:0 1rem;color:#1b1b1b;background:#fff}
h1{font-size:1.6rem}h2{font-size:1.2rem;margin-top:2.5rem;text-transform:capitalize}
code{background:#f0f0f0;padding:.1em .3em;border-radius:3px;word-break:break-word}
dt{margin-top:1.2rem}dd{margin:.2rem 0 0 1.2rem}a{color:#005ea2}
table{border-collapse:collapse;margin-top:.4rem}td{padding:.1rem 1rem .1rem 0;vertical-align:top}
`;
const hashOf = (text: string): string => createHash("sha256").update(text).digest("base64");
const styleHash = hashOf(style);
const policy = `default-src 'none'; style-src 'sha256-${styleHash}'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`;
const headers = { "x-content-type-options": "nosniff", "referrer-policy": "no-referrer" };

export interface PageScript {
  /** A module. It must be constant text: data belongs into the page's attributes. */
  readonly text: string;
  /** The sources of the policy's `connect-src`. */
  readonly connectSources: string;
}

/** @param title and `body` are HTML */
export function sendPlainPage(
  reply: FastifyReply,
  title: string,
  body: string,
  language = "en",
  script?: PageScript,
): FastifyReply {
  const head = `<meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${title}</title><style>${style}</style>`;
  const scriptElement = script === undefined ? "" : `<script type="module">${script.text}</script>`;
  const scriptPolicy =
    script === undefined ? "" : `; script-src 'sha256-${hashOf(script.text)}'; connect-src ${script.connectSources}`;
  const page = `<!doctype html>\n<html lang="${language}"><head>${head}</head>\n<body><main>${body}</main>${scriptElement}</body></html>\n`;
  return reply
    .type("text/html; charset=utf-8")
    .headers({ ...headers, "content-security-policy": policy + scriptPolicy })
    .send(page);
}
