/** A worker that runs the modules in its name, a JSON array of addresses, one after the other. */

/** Messages that arrive before the last module listens would be lost. */
const earlyMessages: MessageEvent[] = [];

function holdMessage(event: MessageEvent): void {
  event.stopImmediatePropagation();
  earlyMessages.push(event);
}

async function runModules(urls: readonly string[]): Promise<void> {
  addEventListener("message", holdMessage);
  for (const url of urls) await import(/* @vite-ignore */ url);
  removeEventListener("message", holdMessage);

  for (const { data } of earlyMessages.splice(0)) dispatchEvent(new MessageEvent("message", { data }));
}

runModules(JSON.parse(self.name)).catch(reportError);
