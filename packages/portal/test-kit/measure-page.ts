/** Measures what WCAG 2.1 asks of a page's looks and axe-core does not check. */
import type { Page } from "playwright-core";

/** For each criterion, as axe-core would tag it: the elements that fail. */
export type FaultsByCriterion = Readonly<Record<string, readonly string[]>>;

/** Leaves the focus and the page's state as they are, so any test can call it at any time. */
export function measureLooks(page: Page): Promise<FaultsByCriterion> {
  return page.evaluate(measure, false);
}

/** Also gives the focus to each control in turn, and compares the order on the screen with that in the document. */
export async function measureLooksAndFocus(page: Page): Promise<FaultsByCriterion> {
  await page.keyboard.press("Shift"); // the browser then shows the focus as it does for a keyboard
  return page.evaluate(measure, true);
}

/** Runs in the page, so it can use nothing outside itself. */
async function measure(movesFocus: boolean): Promise<FaultsByCriterion> {
  const describe = (element: Element): string => element.outerHTML.slice(0, 120);
  const isInView = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    element.getBoundingClientRect().width > 1;
  const findShown = (selector: string): HTMLElement[] =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter(isInView);
  const channelsOf = (color: string): number[] => (color.match(/[\d.]+/g) ?? []).map(Number);

  function luminanceOf(color: string): number {
    const [red = 0, green = 0, blue = 0] = channelsOf(color)
      .map((channel) => channel / 255)
      .map((share) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4));
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
  }

  function backgroundOf(element: Element | null): string {
    if (element === null) return "rgb(255, 255, 255)";
    const { backgroundColor } = getComputedStyle(element);
    return (channelsOf(backgroundColor)[3] ?? 1) > 0.5 ? backgroundColor : backgroundOf(element.parentElement);
  }

  function standsOut(color: string, behind: Element | null): boolean {
    const [a, b] = [luminanceOf(color) + 0.05, luminanceOf(backgroundOf(behind)) + 0.05];
    return Math.max(a / b, b / a) >= 3;
  }

  function findFaintFields(): Element[] {
    const fields = "select, textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file])";
    return findShown(`:is(${fields}):enabled`).filter((field) => {
      const { borderBottomWidth, borderBottomColor } = getComputedStyle(field);
      const hasBorder = Number.parseFloat(borderBottomWidth) > 0;
      const sides = hasBorder ? [field, field.parentElement] : [];
      return (
        !sides.some((side) => standsOut(borderBottomColor, side)) &&
        !standsOut(backgroundOf(field), field.parentElement)
      );
    });
  }

  /** Text that fits its box now, and is cut off with the spacing that WCAG names. */
  function findCutTexts(): Element[] {
    const isCut = ({ scrollWidth, clientWidth, scrollHeight, clientHeight }: Element): boolean =>
      scrollWidth > clientWidth + 1 || scrollHeight > clientHeight + 1;
    const boxes = [...document.querySelectorAll("body *")].filter(
      (element) => /hidden|clip/.test(getComputedStyle(element).overflow) && element instanceof HTMLElement,
    );
    const wholeBoxes = boxes.filter((box) => box.textContent.trim() !== "" && isInView(box) && !isCut(box));
    if (wholeBoxes.length === 0) return [];
    const spacing = new CSSStyleSheet();
    spacing.replaceSync(`p { margin-bottom: 2em !important }
      * { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important }`);
    document.adoptedStyleSheets.push(spacing);
    const cutBoxes = wholeBoxes.filter(isCut);
    document.adoptedStyleSheets.pop();
    return cutBoxes;
  }

  const looks = {
    wcag1411: findFaintFields().map(describe),
    wcag1412: findCutTexts().map(describe),
  };
  if (!movesFocus) return looks;

  /** Neighbors in the document, of which the later one is shown wholly above the earlier, or wholly before it in a row. */
  function findReordered(): Element[] {
    const isInFlow = (element: Element): boolean =>
      element instanceof HTMLElement &&
      element.innerText.trim() !== "" &&
      isInView(element) &&
      /static|relative/.test(getComputedStyle(element).position);
    // A figure is shown above its term, and is read after it.
    return findShown("body *:not(dd)").filter((element) => {
      const previous = element.previousElementSibling;
      if (previous === null || !isInFlow(previous) || !isInFlow(element)) return false;
      if ([previous, element].some((one) => getComputedStyle(one).display === "inline")) return false;
      const [before, after] = [previous.getBoundingClientRect(), element.getBoundingClientRect()];
      const isAbove = after.bottom <= before.top && after.left < before.right;
      return isAbove || (after.right <= before.left && after.top < before.bottom - 1);
    });
  }

  /** A control that is hidden in its label or in a drop area shows the focus there. */
  function findRing(control: Element): Element | undefined {
    return [control, control.nextElementSibling, control.parentElement, control.parentElement?.parentElement].find(
      (element): element is Element => {
        const style = element && getComputedStyle(element);
        return Boolean(style && style.outlineStyle !== "none" && Number.parseFloat(style.outlineWidth) >= 2);
      },
    );
  }

  const reordered = findReordered();
  const controls = [
    ...document.querySelectorAll<HTMLElement>("a[href], button, input, select, textarea, [tabindex], summary"),
  ]
    .filter((control) => control.tabIndex >= 0 && !control.matches(":disabled"))
    .filter((control) => control.checkVisibility({ visibilityProperty: true }));
  const focus = { unmarked: [] as Element[], faint: [] as Element[], movedOn: [] as Element[] };
  const address = location.href;
  for (const control of controls) {
    control.focus({ preventScroll: true });
    await Promise.resolve(); // lets the page render
    const ring = findRing(control);
    if (document.activeElement !== control || location.href !== address) focus.movedOn.push(control);
    else if (ring === undefined) focus.unmarked.push(control);
    else {
      const { outlineColor, outlineOffset } = getComputedStyle(ring);
      if (!standsOut(outlineColor, Number.parseFloat(outlineOffset) < 0 ? ring : ring.parentElement))
        focus.faint.push(control);
    }
  }
  return {
    ...looks,
    wcag132: reordered.map(describe),
    wcag1411: [...looks.wcag1411, ...focus.faint.map((control) => `the focus of ${describe(control)}`)],
    wcag243: controls.filter(({ tabIndex }) => tabIndex > 0).map(describe),
    wcag247: focus.unmarked.map(describe),
    wcag321: focus.movedOn.map(describe),
  };
}

/** One line for each fault. */
export function listFaults(faults: FaultsByCriterion): string[] {
  return Object.entries(faults).flatMap(([criterion, elements]) => elements.map((html) => `${criterion}: ${html}`));
}
