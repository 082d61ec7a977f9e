/** Pages that stand alone and run nothing. Whatever is put into one is text, unless `html` has made it. */
import { escapeMarkup } from "@attestry/core/internal/markup";

export interface Html {
  readonly markup: string;
}

type HtmlValue = Html | string | number | false | undefined | readonly HtmlValue[];

function renderValue(value: HtmlValue): string {
  if (value === undefined || value === false) return "";
  if (typeof value === "object") return "markup" in value ? value.markup : value.map(renderValue).join("");
  return escapeMarkup(String(value));
}

export function html(parts: TemplateStringsArray, ...values: readonly HtmlValue[]): Html {
  return { markup: parts.map((part, index) => part + renderValue(values[index])).join("") };
}

/** A table of labels and values. Those without a value are left out. */
export function renderLabelTable(...rows: readonly (readonly [label: string, value: HtmlValue])[]): Html {
  const filledRows = rows.filter(([, value]) => value !== undefined && value !== false);
  return html`<table>${filledRows.map(([label, value]) => html`<tr><th scope="row">${label}<td><bdi>${value}</bdi>`)}</table>`;
}

const style = `
body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 11pt/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
table { width: 100%; margin: .5rem 0 1rem; border-collapse: collapse; break-inside: avoid }
th, td { padding: .15rem .5rem .15rem 0; border-top: 1px solid #ccc; text-align: left; vertical-align: top }
th { width: 11rem; font-weight: 600 }
header { margin-bottom: 1.5rem; border-bottom: 3px double; color: #162e51; text-align: center }
header p { margin: 0; font-size: 14pt }
h1 { margin: 0 0 .5rem }
code { font-size: 9.5pt }
a { color: #005ea2 }
section[lang] { margin-top: 4rem; break-before: page }
li { margin-bottom: .5rem }
.warning { color: #b50909; font-weight: bold }`;

export interface PageText {
  readonly language: string;
  readonly title: string;
  readonly body: Html;
}

/** @param translation follows the original, on a new sheet */
export function renderPage(agency: string, original: PageText, translation?: PageText): string {
  const policy = "default-src 'none'; style-src 'unsafe-inline'";
  const renderText = ({
    title,
    body,
  }: PageText): Html => html`<header><p><bdi>${agency}</bdi></p><h1>${title}</h1></header>
${body}
`;
  return html`<!doctype html>
<html lang="${original.language}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}"><title>${original.title}</title><style>${{ markup: style }}</style></head>
<body><main>${renderText(original)}${translation && html`<section lang="${translation.language}">${renderText(translation)}</section>`}</main></body></html>
`.markup;
}
