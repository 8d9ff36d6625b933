import { useState } from 'react';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { SelectField } from '#page/controls/fields.tsx';
import { getSceneDiagram, getTimestampMode } from '#page/scene/diagram-options.ts';
import { getHiddenValues } from '#page/scene/focus.ts';
import { getTopic } from '#page/scene/narration.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import type { FigureTheme } from '#picture/marks/mark.ts';
import { captureAsSvg, serializeSvg } from '#picture/svg/svg-file.ts';
import type { Texts } from '#texts/texts.ts';
import {
  DEFAULT_FIGURE_SPAN_US,
  EXPORT_VIEWS,
  type ExportViewName,
  FIGURE_EXPORTERS,
  type FigureName,
  getSpanStartUs,
} from './formats/picture.ts';
import { getPicturesTexts, type PicturesTexts } from './texts/index.ts';

const SCENE_PICTURE = Symbol('the picture that a scene brings');
const findScenePicture = () => document.querySelector<HTMLElement>('.picture:has(svg)');

/** Something that can be exported: a figure, or a scene's own picture. */
interface ExportSource {
  readonly name: string;
  readonly source: ExportViewName | typeof SCENE_PICTURE;
}

/** What an exported picture or recording shows. */
export interface PictureExportSettings extends ExportSource {
  readonly theme: FigureTheme;
  /** The length of the time range before the current moment. */
  readonly spanUs: number;
}

const THEMES: readonly FigureTheme[] = ['light', 'dark'];
const WHOLE_RUN_US = Number.MAX_SAFE_INTEGER;
const SPANS_US = [100_000, DEFAULT_FIGURE_SPAN_US, 2_000_000, 10_000_000, 60_000_000];

/** Returns the settings shared by all pictures and recordings, and the form fields that edit them. */
export function usePictureExportSettings() {
  const texts = useFeatureTexts(getPicturesTexts);
  const { picture } = texts.figures;
  const [choices] = useState(() => listExportSources(texts));
  const [selectedIndex, setSelectedIndex] = useState(0);
  const [theme, setTheme] = useState<FigureTheme>('light');
  const [chosenSpanUs, setSpan] = useState<number | null>(null);

  const shorter = SPANS_US.filter((span) => span < appStore.getState().cursor.atUs);
  const spans = shorter.map((span) => ({ value: String(span), label: picture.ms(span / 1000) }));
  const choice = choices[selectedIndex] ?? { name: '', source: 'cluster' };
  const spanUs = chosenSpanUs ?? (choice.source === 'story' ? WHOLE_RUN_US : DEFAULT_FIGURE_SPAN_US);

  const fields = (
    <>
      <SelectField
        label={picture.of}
        value={String(selectedIndex)}
        options={choices.map(({ name }, index) => ({ value: String(index), label: name }))}
        onChange={(value) => setSelectedIndex(Number(value))}
      />
      {choice.source !== SCENE_PICTURE && (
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
          onChange={(value) => setSpan(value === 'all' ? WHOLE_RUN_US : Number(value))}
          about={picture.aboutStretch}
        />
      )}
    </>
  );

  return [{ ...choice, theme, spanUs } satisfies PictureExportSettings, fields] as const;
}

/** Returns the figures' display names. For the small protocols, the logs figure is called "processes". */
export function getFigureDisplayNames(
  { shell, protocols }: Texts,
  isSmallProtocol: boolean,
): { readonly [F in FigureName]: string } {
  return { cluster: shell.cluster, logs: isSmallProtocol ? protocols.processes : shell.logs, diagram: shell.spaceTime };
}

function listExportSources(texts: PicturesTexts): readonly ExportSource[] {
  const names = {
    ...getFigureDisplayNames(texts, appStore.getState().scenario.lesson !== undefined),
    story: texts.story.name,
  };
  const picture = getSceneDiagram(appStore.getState());
  const parts: ExportSource[] =
    findScenePicture() === null || picture === 'none'
      ? []
      : [{ name: texts.pictures.names[picture], source: SCENE_PICTURE }];
  return [
    ...(Object.keys(EXPORT_VIEWS) as ExportViewName[]).map((source) => ({ name: names[source], source })),
    ...parts,
  ];
}

export function getPictureFileName({ name }: PictureExportSettings): string {
  return `raftlight-${name.toLowerCase().replaceAll(' ', '-')}`;
}

/** Returns the SVG to export and preview. Null if the scene's picture has left the page. */
export function buildExportedSvg(settings: PictureExportSettings): string | null {
  const { source, theme } = settings;
  if (source !== SCENE_PICTURE) return FIGURE_EXPORTERS.svg(getCurrentFigureSubject(settings), { view: source, theme });
  const part = findScenePicture();
  return part === null ? null : serializeSvg(captureAsSvg(part));
}

/** Returns the current moment and the time range before it, as input for a figure. */
export function getCurrentFigureSubject({ spanUs }: PictureExportSettings): FigureInput {
  const state = appStore.getState();
  const { scenario, language, cursor } = state;
  const fromUs = getSpanStartUs(cursor.atUs, spanUs);
  const subject = createFigureInput(scenario, currentTimeline(state), cursor, fromUs, getScriptTexts(language));
  return { ...subject, stamps: getTimestampMode(state), topic: getTopic(state), hidden: getHiddenValues(state) };
}
