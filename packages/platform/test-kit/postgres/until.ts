/** Waits for a condition that another process or connection causes; the test's time limit ends an endless wait. */
export async function waitUntil(holds: () => boolean | Promise<boolean>, pauseMs = 5): Promise<void> {
  while (!(await holds())) await new Promise((resolve) => setTimeout(resolve, pauseMs));
}
