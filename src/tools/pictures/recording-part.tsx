import { useEffect, useRef, useState } from 'react';
import { Button } from '../../page/shared/button.tsx';
import { useText } from '../../page/state/text.ts';
import { SelectField } from '../../page/windows/fields.tsx';
import { downloadFile } from '../../page/windows/save-file.ts';
import type { FigureName } from '../../picture/figure/picture.ts';
import { fileNameOf, type PictureSettings, subjectNow } from './picture-settings.tsx';
import { lengthOf, record } from './recorder.ts';

/** How much virtual time a second shows. */
const PACES_US = [10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000, 10_000_000, 100_000_000, 1_000_000_000];
/** What is usual to watch, and the longest that can be made. */
const USUAL_S = 12;
const MOST_S = 180;

const KINDS = { gif: 'GIF', mp4: 'MP4', webm: 'WebM' } as const;
type Kind = keyof typeof KINDS;

interface Props {
  readonly settings: PictureSettings;
  readonly view: FigureName;
  /** Null: there is none any more. */
  readonly onProblem: (text: string | null) => void;
}

/** Saves the time that leads to the moment on show as an animation. */
export function RecordingPart({ settings, view, onProblem }: Props) {
  const { recording, picture } = useText().figures;
  const [chosen, setPace] = useState<number | null>(null);
  /** What is being recorded, and how much of it is drawn. */
  const [now, setNow] = useState<{ readonly kind: Kind; readonly share: number } | null>(null);
  const isWanted = useRef(false);
  useEffect(
    () => () => {
      isWanted.current = false;
    },
    [],
  );
  const subject = subjectNow(settings);
  const possible = PACES_US.filter((paceUs) => lengthOf({ subject, paceUs }) <= MOST_S);
  const usual = possible.find((paceUs) => lengthOf({ subject, paceUs }) <= USUAL_S) ?? possible.at(-1);
  const paceUs = chosen !== null && possible.includes(chosen) ? chosen : usual;
  if (paceUs === undefined) return null;
  const make = async (kind: Kind): Promise<void> => {
    isWanted.current = true;
    onProblem(null);
    setNow({ kind, share: 0 });
    const onShare = (drawn: number): boolean => {
      if (isWanted.current) setNow({ kind, share: drawn });
      return isWanted.current;
    };
    try {
      const [grain, open] = await filmOf(kind);
      const film = await record({ subject, view, theme: settings.theme, paceUs }, grain, open, onShare);
      if (film instanceof Blob) downloadFile(`${fileNameOf(settings)}.${kind}`, film, film.type);
      else if (film === 'impossible') onProblem(recording.impossible(KINDS[kind]));
    } catch {
      onProblem(recording.failed);
    }
    setNow(null);
  };
  return (
    <>
      <h3>{recording.heading}</h3>
      <p className="window-note">{recording.about(Math.round(lengthOf({ subject, paceUs })))}</p>
      <SelectField
        label={recording.pace}
        value={String(paceUs)}
        options={possible.map((pace) => ({ value: String(pace), label: picture.ms(pace / 1000) }))}
        onChange={(value) => setPace(Number(value))}
      />
      <div className="share-row">
        {(Object.keys(KINDS) as Kind[])
          .filter((kind) => now === null || now.kind === kind)
          .map((kind) => (
            // The same button ends what it has begun, so that the focus stays.
            <Button
              key={kind}
              className="button"
              onClick={() => {
                if (now === null) void make(kind);
                else isWanted.current = false;
              }}
            >
              {now === null ? KINDS[kind] : recording.stop}
            </Button>
          ))}
        {now !== null && <span role="status">{recording.drawn(Math.floor(now.share * 100))}</span>}
      </div>
    </>
  );
}

/** Who records nothing needs no encoder. */
async function filmOf(kind: Kind) {
  if (kind === 'gif') {
    const { GIF_GRAIN, openGif } = await import('./gif.ts');
    return [GIF_GRAIN, openGif] as const;
  }
  const { openVideo, VIDEO_GRAIN } = await import('./video.ts');
  return [VIDEO_GRAIN, (canvas: HTMLCanvasElement) => openVideo(kind, canvas)] as const;
}
