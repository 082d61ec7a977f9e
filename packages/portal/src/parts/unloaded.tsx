/** Says that a part of the portal could not be loaded. It uses both languages, since the texts may be missing too. */
import type { VNode } from "preact";

export function Unloaded(): VNode {
  return (
    <div class="usa-alert usa-alert--error" role="alert">
      <div class="usa-alert__body">
        <p class="usa-alert__text">This page could not be loaded. Check the connection and try again.</p>
        <p class="usa-alert__text" lang="es">
          No se pudo cargar esta página. Compruebe la conexión e inténtelo de nuevo.
        </p>
      </div>
    </div>
  );
}
