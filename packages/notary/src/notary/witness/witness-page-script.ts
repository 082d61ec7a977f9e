/**
 * The script of the witness's page. A witness serves no bundle, so this is plain JavaScript that needs no build. It trusts
 * only the head in the page: the link and the notary's answer are both the office's word.
 */

/** Defines `judge(seen, fragment)`, which resolves to the name of the outcome that the page shows. */
export const judgeScript: string = `
const isHash = (text) => typeof text === "string" && /^[0-9a-f]{64}$/.test(text);
const parseCount = (text) => (/^\\d{1,15}$/.test(text ?? "") ? Number(text) : undefined);

async function hashNode(left, right) {
  const bytes = Uint8Array.from(("01" + left + right).match(/../g), (pair) => parseInt(pair, 16));
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

// RFC 9162, section 2.1.4.2, for 0 < older.size < newer.size.
async function isConsistent(older, newer, path) {
  const olderSize = BigInt(older.size);
  const isComplete = (olderSize & (olderSize - 1n)) === 0n;
  const [start, ...siblings] = isComplete ? [older.root, ...path] : path;
  let [olderNode, newerNode] = [olderSize - 1n, BigInt(newer.size) - 1n];
  let [olderRoot, newerRoot] = [start, start];
  const goUp = () => ([olderNode, newerNode] = [olderNode >> 1n, newerNode >> 1n]);
  while (olderNode & 1n) goUp();
  for (const sibling of siblings) {
    if (newerNode === 0n) return false;
    if (olderNode & 1n || olderNode === newerNode) {
      olderRoot = await hashNode(sibling, olderRoot);
      newerRoot = await hashNode(sibling, newerRoot);
      while (olderNode !== 0n && !(olderNode & 1n)) goUp();
    } else newerRoot = await hashNode(newerRoot, sibling);
    goUp();
  }
  return newerNode === 0n && olderRoot === older.root && newerRoot === newer.root;
}

async function judge(seen, fragment) {
  const link = new URLSearchParams(fragment);
  const shown = { size: parseCount(link.get("size")), root: link.get("root") };
  const [entry, notary] = [parseCount(link.get("entry")), link.get("notary")];
  if (!(entry < shown.size) || !isHash(shown.root) || !/^https?:[/][/]/.test(notary ?? "")) return "badLink";
  if (shown.size === seen.size) return shown.root === seen.root ? "confirmed" : "different";
  const [older, newer] = shown.size < seen.size ? [shown, seen] : [seen, shown];
  const address = notary + "/log/consistency/" + older.size + "/" + newer.size;
  const response = await fetch(address, { credentials: "omit", signal: AbortSignal.timeout(20000) });
  if (!response.ok) return "unanswered";
  const { path } = await response.json();
  if (path.length > 64 || !path.every(isHash) || !(await isConsistent(older, newer, path))) return "different";
  return entry < seen.size ? "confirmed" : "notYet";
}
`;

export const pageScript: string = `${judgeScript}
const { size, root } = document.querySelector("[data-root]").dataset;
const fragment = location.hash.slice(1);
addEventListener("hashchange", () => location.reload());
const outcome = await judge({ size: Number(size), root }, fragment).catch(() => "unanswered");
for (const section of document.querySelectorAll("[data-outcome]")) section.hidden = section.dataset.outcome !== outcome;
document.querySelector("[data-entry]").textContent = parseCount(new URLSearchParams(fragment).get("entry")) ?? "?";
`;
