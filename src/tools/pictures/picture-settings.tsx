import { useEffect, useEffectEvent, useState } from 'react';
import { getSceneDiagram, getTimestampMode } from '../../page/state/diagram-options.ts';
import { appStore } from '../../page/state/hooks.ts';
import { currentTimeline } from '../../page/state/store.ts';
import { useText } from '../../page/state/text.ts';
import { SelectField } from '../../page/windows/fields.tsx';
import type { FigureTheme } from '../../picture/figure/mark.ts';
import {
  DEFAULT_FIGURE_SPAN_US,
  FIGURE_BUILDERS,
  FIGURE_EXPORTERS,
  type FigureName,
  getSpanStartUs,
} from '../../picture/figure/picture.ts';
import { createFigureInput, type FigureInput } from '../../picture/figure/subject.ts';
import { captureAsSvg, serializeSvg } from '../../picture/marks/svg-file.ts';
import { getMessages, type Messages } from '../../texts/index.ts';
import { roomSvg } from './room-picture.ts';

const ROOM = Symbol('room');
const OWN = Symbol('the picture that a scene brings');
const ownPicture = () => document.querySelector<HTMLElement>('.picture:has(svg)');

/** What can be saved: a figure, a part of the page that only exists there, or all that a room shows. */
interface Picturable {
  readonly name: string;
  readonly source: FigureName | typeof OWN | typeof ROOM;
}

/** What a picture or recording is to show. */
export interface PictureSettings extends Picturable {
  readonly theme: FigureTheme;
  /** How much time before the moment. */
  readonly spanUs: number;
}

const THEMES: readonly FigureTheme[] = ['light', 'dark'];
const SPANS_US = [100_000, DEFAULT_FIGURE_SPAN_US, 2_000_000, 10_000_000, 60_000_000];

/** The fields that all pictures and recordings share. */
export function usePictureSettings() {
  const text = useText();
  const { picture } = text.figures;
  const [choices] = useState(() => choicesNow(text));
  const [place, choose] = useState(0);
  const [theme, setTheme] = useState<FigureTheme>('light');
  const [spanUs, setSpan] = useState(DEFAULT_FIGURE_SPAN_US);
  const shorter = SPANS_US.filter((span) => span < appStore.getState().cursor.atUs);
  const spans = shorter.map((span) => ({ value: String(span), label: picture.ms(span / 1000) }));
  const choice = choices[place] ?? { name: '', source: 'cluster' };
  const fields = (
    <>
      <SelectField
        label={picture.of}
        value={String(place)}
        options={choices.map(({ name }, nth) => ({ value: String(nth), label: name }))}
        onChange={(value) => choose(Number(value))}
      />
      {choice.source !== OWN && (
        <SelectField
          label={picture.ground}
          value={theme}
          options={THEMES.map((value) => ({ value, label: picture.grounds[value] }))}
          onChange={(value) => setTheme(value as FigureTheme)}
        />
      )}
      {typeof choice.source === 'string' && (
        <SelectField
          label={picture.stretch}
          value={shorter.includes(spanUs) ? String(spanUs) : 'all'}
          options={[...spans, { value: 'all', label: picture.all }]}
          onChange={(value) => setSpan(value === 'all' ? Number.MAX_SAFE_INTEGER : Number(value))}
          about={picture.aboutStretch}
        />
      )}
    </>
  );
  return [{ ...choice, theme, spanUs } satisfies PictureSettings, fields] as const;
}

/** What people call the figures: where a cluster has its logs, a small protocol has its processes. */
export function figureNames({ shell, lessons }: Messages, isLesson: boolean): { readonly [F in FigureName]: string } {
  return { cluster: shell.cluster, logs: isLesson ? lessons.processes : shell.logs, diagram: shell.spaceTime };
}

function choicesNow(text: Messages): readonly Picturable[] {
  const names = figureNames(text, appStore.getState().scenario.lesson !== undefined);
  const picture = getSceneDiagram(appStore.getState().scenario);
  const parts: Picturable[] =
    ownPicture() === null || picture === 'none' ? [] : [{ name: text.pictures.names[picture], source: OWN }];
  return [
    ...(Object.keys(FIGURE_BUILDERS) as FigureName[]).map((source) => ({ name: names[source], source })),
    ...parts,
    { name: text.figures.picture.room, source: ROOM },
  ];
}

export function fileNameOf({ name, source }: PictureSettings): string {
  return `raftlight-${source === ROOM ? 'room' : name.toLowerCase().replaceAll(' ', '-')}`;
}

/** The picture as a file, which is also what the window shows. That of the room takes a moment: null until it is there. */
export function useSvg(settings: PictureSettings, onFailed: () => void): string | null {
  const { source, theme } = settings;
  const [room, setRoom] = useState<{ readonly theme: FigureTheme; readonly svg: string } | null>(null);
  const failed = useEffectEvent(onFailed);
  useEffect(() => {
    if (source === ROOM)
      roomSvg(theme).then(
        (svg) => setRoom({ theme, svg }),
        () => failed(),
      );
  }, [source, theme]);
  if (source === ROOM) return room?.theme === theme ? room.svg : null;
  if (source !== OWN) return FIGURE_EXPORTERS.svg(subjectNow(settings), { view: source, theme });
  const part = ownPicture();
  return part === null ? null : serializeSvg(captureAsSvg(part));
}

/** The moment on show, with the stretch of time before it. */
export function subjectNow({ spanUs }: PictureSettings): FigureInput {
  const state = appStore.getState();
  const { scenario, language, cursor } = state;
  const fromUs = getSpanStartUs(cursor.atUs, spanUs);
  const subject = createFigureInput(scenario, currentTimeline(state), cursor, fromUs, getMessages(language));
  return { ...subject, stamps: getTimestampMode(scenario) };
}
