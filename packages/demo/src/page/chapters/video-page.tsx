/** The chapter in which the visitor cuts four seconds out of a body camera's video, and the verdict names them. */
import type { RecordingSpan } from "@attestry/core";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { VideoView } from "../../chapters/video-chapter.ts";
import type { OptionalTool } from "../../stage/office-protocol.ts";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { useTexts } from "../parts/language.ts";
import { PortalScreen } from "../parts/portal-screen.tsx";
import { StaffPlaces } from "../parts/staff-places.tsx";
import { VerdictOutcome, verifyOutputOf } from "../parts/step-outcome.tsx";
import { callApi, useRemote } from "../parts/tour-client.ts";
import { type ChapterPage, Scene, Step } from "../parts/tour-step.tsx";
import { useChapter, useMarkFinished } from "../parts/use-chapter.ts";
import { useSessionState } from "../parts/use-session-state.ts";

const en = {
  shortTitle: "Cut a video",
  title: "Cut four seconds out of a video",
  intro: "A body camera filmed a red car hitting a mailbox, and signed every second. Make the car disappear.",
  finishedSummary: "The check found the missing seconds.",
  verify: { title: "Check the original", button: "Verify the video" },
  cut: { title: "Choose four seconds to cut", button: "Cut and verify" },
  from: "Cut",
  span: (from: string, to: string) => `${from} to ${to}`,
  verified: "Every second that the camera signed is here.",
  altered: (spans: string) => `Missing: ${spans}. The check needed only your copy and the camera’s proof.`,
  missing: "Missing",
  original: "The recording",
  copy: "Your cut copy",
  originalCaption: "A silent animation. The car hits the mailbox at 0:10.",
  cutCaption: "The timeline marks the missing seconds.",
  enclave: {
    question: "Could someone copy the camera’s key?",
    answer:
      "Yes, because this camera has no enclave. An enclave is a part of the processor that hides a key from other programs, and certifies the program that uses it. Enclaves are a preview, untested on real chips.",
  },
  vehicles: {
    drone: ["A drone", "See its signed flight path."],
    bus: ["A bus", "See its signed route."],
  },
  withFfmpeg: "With ffmpeg installed, the evidence custodian can also cover faces in a video.",
};
const es: typeof en = {
  shortTitle: "Corte un video",
  title: "Corte cuatro segundos de un video",
  intro: "Una cámara corporal vio quién derribó el buzón y firmó cada segundo. Haga desaparecer el carro rojo.",
  finishedSummary: "Se señaló qué segundos faltan.",
  verify: { title: "Compruebe el original", button: "Verificar el video" },
  cut: { title: "Elija cuatro segundos y córtelos", button: "Cortar y verificar" },
  from: "Cortar",
  span: (from, to) => `de ${from} a ${to}`,
  verified: "Están todos los segundos que firmó la cámara.",
  altered: (spans) => `Falta: ${spans}. La comprobación solo recibió el archivo cortado y la prueba de la cámara.`,
  missing: "Falta",
  original: "La grabación",
  copy: "Su copia cortada",
  originalCaption: "Una calle dibujada, sin sonido. En 0:10 un carro rojo derriba un buzón.",
  cutCaption: "Los segundos que faltan en el archivo están marcados en la tira.",
  enclave: {
    question: "¿Podría alguien copiar la clave de la cámara?",
    answer:
      "Sí, porque esta cámara no tiene enclave. Un enclave es una parte del procesador que oculta una clave a otros programas y certifica el programa que la usa. Esa función es preliminar: no se ha probado en chips reales.",
  },
  vehicles: {
    drone: ["Un dron", "Vea su ruta de vuelo firmada."],
    bus: ["Un autobús", "Vea su trayecto firmado."],
  },
  withFfmpeg: "Con ffmpeg instalado, quien custodia la evidencia puede además cubrir caras en un video.",
};

const formatClock = (seconds: number): string => `0:${String(Math.round(seconds)).padStart(2, "0")}`;

function Body(): VNode {
  const texts = useTexts({ en, es });
  const [from, setFrom] = useSessionState("video from", 8);
  const [shownStep, setShownStep] = useSessionState<"verify" | "cut">("video shown", "verify");
  const chapter = useChapter<VideoView>("video", { from: String(from) });
  const { seconds = 20, cutSeconds = 4 } = chapter.view ?? {};
  const cutResult = shownStep === "cut" ? chapter.resultsByStep["cut"] : undefined;
  const missingSpansOf = (lines: readonly CommandLineResult[] | undefined): readonly RecordingSpan[] =>
    verifyOutputOf(lines)?.segments?.missing ?? [];
  useMarkFinished("video", missingSpansOf(cutResult).length > 0);
  const describeSpan = (span: RecordingSpan): string => texts.span(formatClock(span.from), formatClock(span.to));
  const renderOutcome = (lines: readonly CommandLineResult[]): VNode => (
    <VerdictOutcome
      commandResults={lines}
      verified={texts.verified}
      altered={texts.altered(missingSpansOf(lines).map(describeSpan).join(", "))}
    />
  );
  const selection = { from, to: from + cutSeconds };
  const picture = (
    <Player
      cutResults={cutResult}
      missingSpans={missingSpansOf(cutResult)}
      selectedSpan={selection}
      durationSeconds={seconds}
      describeSpan={describeSpan}
    />
  );
  function begin(step: typeof shownStep): void {
    chapter.clearResults(step); // they are about the earlier file, also if the step fails
    setShownStep(() => step);
  }
  const shownResults = chapter.resultsByStep[shownStep];
  const files = shownResults ? [shownStep === "cut" ? "cut.mp4" : "body-camera.mp4", "body-camera.mp4.proof"] : [];
  return (
    <>
      <Scene screen={<PortalScreen path="/" files={files} revision={shownResults} />} illustration={picture}>
        <Step
          chapter={chapter}
          name="verify"
          {...texts.verify}
          renderOutcome={renderOutcome}
          onRun={() => begin("verify")}
        />
        <Step chapter={chapter} name="cut" {...texts.cut} renderOutcome={renderOutcome} onRun={() => begin("cut")}>
          <ThumbnailStrip missingSpans={missingSpansOf(cutResult)} selectedSpan={selection} durationSeconds={seconds} />
          <label class="field field--range">
            {texts.from} {describeSpan(selection)}
            <input
              type="range"
              min={0}
              max={seconds - cutSeconds}
              value={from}
              onInput={({ currentTarget }) => setFrom(() => currentTarget.valueAsNumber)}
            />
          </label>
        </Step>
      </Scene>
      <p class="enclave">
        <strong>{texts.enclave.question}</strong> {texts.enclave.answer}
      </p>
      <StaffPlaces places={texts.vehicles} preparePage={prepareRoutePage} />
    </>
  );
}

async function prepareRoutePage(vehicle: string): Promise<string> {
  return (await callApi<{ path: string }>(`routes/${vehicle}`, "POST")).path;
}

interface PlayerProps {
  /** The step that made the cut copy; undefined for the original. */
  readonly cutResults: readonly CommandLineResult[] | undefined;
  readonly missingSpans: readonly RecordingSpan[];
  readonly selectedSpan: RecordingSpan;
  readonly durationSeconds: number;
  describeSpan(span: RecordingSpan): string;
}

function Player({ cutResults, missingSpans, selectedSpan, durationSeconds, describeSpan }: PlayerProps): VNode {
  const texts = useTexts({ en, es });
  const lacksFfmpeg = useRemote<readonly OptionalTool[]>("missing-tools", 0).value?.includes("ffmpeg");
  const player = useRef<HTMLVideoElement>(null);
  const [time, setTime] = useState(0);
  const videoUrl = useBlobUrl(cutResults === undefined ? "body-camera.mp4" : "cut.mp4", cutResults);
  const gap = missingSpans.find(({ from, to }) => from <= time && time < to);
  // The copy plays from just before its gap.
  const playFromGap = (): void => {
    if (player.current === null || missingSpans[0] === undefined) return;
    player.current.currentTime = Math.max(0, missingSpans[0].from - 2);
    // harmless: optional
    if (!matchMedia("(prefers-reduced-motion: reduce)").matches) player.current.play().catch(() => {});
  };
  return (
    <figure class="player">
      <div class="player__screen">
        <video
          ref={player}
          src={videoUrl}
          controls
          muted
          playsInline
          onLoadedMetadata={playFromGap}
          onTimeUpdate={({ currentTarget }) => setTime(currentTarget.currentTime)}
        />
        {gap && (
          <p class="player__gap">
            <strong>{texts.missing}</strong> {describeSpan(gap)}
          </p>
        )}
      </div>
      <ThumbnailStrip
        missingSpans={missingSpans}
        selectedSpan={selectedSpan}
        durationSeconds={durationSeconds}
        time={time}
      />
      <figcaption class="aside">
        <strong>{cutResults === undefined ? texts.original : texts.copy}.</strong>{" "}
        {cutResults === undefined ? texts.originalCaption : texts.cutCaption} {lacksFfmpeg && texts.withFfmpeg}
      </figcaption>
    </figure>
  );
}

type ThumbnailStripProps = Pick<PlayerProps, "missingSpans" | "selectedSpan" | "durationSeconds"> & {
  readonly time?: number;
};

/** A strip of thumbnails of the original video. It only illustrates what the slider and the verdict already say. */
function ThumbnailStrip({ missingSpans, selectedSpan, durationSeconds, time }: ThumbnailStripProps): VNode {
  const texts = useTexts({ en, es });
  const positionOf = ({ from, to }: RecordingSpan): { left: string; width: string } => ({
    left: `${(100 * from) / durationSeconds}%`,
    width: `${(100 * (to - from)) / durationSeconds}%`,
  });
  return (
    <div class="timeline" aria-hidden="true">
      <div class="strip">
        <img src="/tour/strip.jpg" alt="" />
        <span class="strip__chosen" style={positionOf(selectedSpan)} />
        {missingSpans.map((span) => (
          <span key={span.from} class="strip__missing" style={positionOf(span)}>
            {texts.missing}
          </span>
        ))}
        {time !== undefined && (
          <span
            class="strip__now"
            style={{ left: positionOf({ from: Math.min(time, durationSeconds), to: durationSeconds }).left }}
          />
        )}
      </div>
      <div class="strip__times">
        {[0, 1, 2, 3, 4, 5].map((fifth) => (
          <span key={fifth}>{formatClock((fifth * durationSeconds) / 5)}</span>
        ))}
      </div>
    </div>
  );
}

/** Fetches a file into a blob URL, so that a player can seek in it. @param version changes whenever the file does */
function useBlobUrl(name: string, version: unknown): string | undefined {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    const blobUrl = fetch(`/tour/api/files/${name}`).then(async (response) =>
      URL.createObjectURL(await response.blob()),
    );
    // harmless: optional; errors are ignored: the page already shows when the demo does not answer
    blobUrl.then(setUrl, () => {});
    return () => void blobUrl.then(URL.revokeObjectURL, () => {}); // harmless: clean-up
  }, [name, version]);
  return url;
}

export const videoPage: ChapterPage = { name: "video", texts: { en, es }, Body };
