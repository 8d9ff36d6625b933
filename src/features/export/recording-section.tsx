import { useEffect, useRef, useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { SelectField } from '#page/controls/fields.tsx';
import { downloadFile } from '#page/sharing/save-file.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { FigureName } from './formats/picture.ts';
import {
  getCurrentFigureSubject,
  getFigureDisplayNames,
  getPictureFileName,
  type PictureExportSettings,
} from './picture-settings.tsx';
import { getAnimationSeconds, recordAnimation } from './recorder.ts';
import { getPicturesTexts } from './texts/index.ts';

/** The selectable speeds, as virtual time per second of the animation. */
const PACES_US = [10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000, 10_000_000, 100_000_000, 1_000_000_000];
/** The default and the maximum length of an animation. */
const DEFAULT_LENGTH_SECONDS = 12;
const MAX_LENGTH_SECONDS = 180;

const FORMAT_LABELS = { gif: 'GIF', mp4: 'MP4', webm: 'WebM' } as const;
type AnimationFormat = keyof typeof FORMAT_LABELS;

interface Props {
  readonly settings: PictureExportSettings;
  readonly view: FigureName;
  /** Reports an error, or clears it when called with null. */
  readonly onProblem: (text: string | null) => void;
}

/** The dialog section for exporting the time up to the current moment as an animation. */
export function AnimationExportSection({ settings, view, onProblem }: Props) {
  const texts = useFeatureTexts(getPicturesTexts);
  const { recording, picture } = texts.figures;
  const [chosen, setPace] = useState<number | null>(null);
  /** The format being recorded and the fraction done, or null when idle. */
  const [progress, setProgress] = useState<{ readonly kind: AnimationFormat; readonly share: number } | null>(null);
  const controller = useRef<AbortController | null>(null);
  useEffect(() => () => controller.current?.abort(), []);

  const subject = getCurrentFigureSubject(settings);
  const possible = PACES_US.filter((paceUs) => getAnimationSeconds({ subject, paceUs }) <= MAX_LENGTH_SECONDS);
  const usual =
    possible.find((paceUs) => getAnimationSeconds({ subject, paceUs }) <= DEFAULT_LENGTH_SECONDS) ?? possible.at(-1);
  const paceUs = chosen !== null && possible.includes(chosen) ? chosen : usual;
  if (paceUs === undefined) return null;

  const exportAnimation = async (kind: AnimationFormat): Promise<void> => {
    controller.current = new AbortController();
    const { signal } = controller.current;
    onProblem(null);
    setProgress({ kind, share: 0 });
    try {
      const [frameFormat, open] = await loadEncoder(kind);
      const result = await recordAnimation(
        { subject, view, theme: settings.theme, paceUs },
        frameFormat,
        open,
        (share) => setProgress({ kind, share }),
        signal,
      );
      if (result instanceof Blob) downloadFile(`${getPictureFileName(settings)}.${kind}`, result, result.type);
      else if (result === 'impossible') onProblem(recording.impossible(FORMAT_LABELS[kind]));
    } catch {
      onProblem(recording.failed);
    }
    setProgress(null);
  };

  return (
    <>
      <h3>{recording.heading}</h3>
      <p className="window-note">
        {recording.about(Math.round(getAnimationSeconds({ subject, paceUs })))}{' '}
        {settings.source !== view &&
          recording.shows(getFigureDisplayNames(texts, subject.name.isSmallProtocol === true)[view])}
      </p>
      <SelectField
        label={recording.pace}
        value={String(paceUs)}
        options={possible.map((pace) => ({ value: String(pace), label: picture.ms(pace / 1000) }))}
        onChange={(value) => setPace(Number(value))}
      />
      <div className="share-row">
        {(Object.keys(FORMAT_LABELS) as AnimationFormat[])
          .filter((kind) => progress === null || progress.kind === kind)
          .map((kind) => (
            // The same button starts and cancels the recording, so that it keeps the focus.
            <Button
              key={kind}
              variant="secondary"
              onClick={({ detail: clickCount }) => {
                // The second click of a double-click would undo the first.
                if (clickCount > 1) return;
                if (progress === null) void exportAnimation(kind);
                else controller.current?.abort();
              }}
            >
              {progress === null ? FORMAT_LABELS[kind] : recording.stop}
            </Button>
          ))}
        {progress !== null && <span role="status">{recording.drawn(Math.floor(progress.share * 100))}</span>}
      </div>
    </>
  );
}

/** Encoders are loaded lazily, because most users never record. */
async function loadEncoder(kind: AnimationFormat) {
  if (kind === 'gif') {
    const { GIF_FRAME_FORMAT, createGifEncoder } = await import('./gif.ts');
    return [GIF_FRAME_FORMAT, createGifEncoder] as const;
  }
  const { createVideoEncoder, VIDEO_FRAME_FORMAT } = await import('./video.ts');
  return [VIDEO_FRAME_FORMAT, (canvas: HTMLCanvasElement) => createVideoEncoder(kind, canvas)] as const;
}
