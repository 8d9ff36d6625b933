import { useState } from 'react';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { SelectField } from '#page/controls/fields.tsx';
import { useHeadlineContent } from '#page/headline/headline.tsx';
import type { HeadlineContent } from '#page/headline/headline-content.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { getSceneDiagram, getTimestampMode } from '#page/scene/diagram-options.ts';
import { getHiddenValues } from '#page/scene/focus.ts';
import { getTopic } from '#page/scene/narration.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import type { PaneId } from '#page/store/view/pane-choice.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { describeHistory } from '#picture/logs/describe-history.ts';
import type { Figure, FigureTheme } from '#picture/marks/mark.ts';
import { figureToSvg } from '#picture/svg/svg.ts';
import { captureAsSvg, serializeSvg } from '#picture/svg/svg-file.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { Texts } from '#texts/texts.ts';
import {
  DEFAULT_FIGURE_SPAN_US,
  EXPORT_VIEWS,
  type ExportFormatName,
  type ExportViewName,
  FIGURE_EXPORTERS,
  type FigureName,
  getSpanStartUs,
} from './formats/picture.ts';
import { buildScreenFigure } from './formats/screen.ts';
import { figureToTikz } from './formats/tikz.ts';
import { getPicturesTexts, type PicturesTexts } from './texts/index.ts';

const SCENE_PICTURE = Symbol('the picture that a scene brings');
const SCREEN = Symbol('the headline with the figures that the page shows');
const findScenePicture = () => document.querySelector<HTMLElement>('.picture:has(svg)');

/** Something that can be exported: the screen, a figure, or a scene's own picture. */
interface ExportSource {
  readonly name: string;
  readonly source: ExportViewName | typeof SCREEN | typeof SCENE_PICTURE;
}

/** What an exported picture or recording shows. */
export interface PictureExportSettings extends ExportSource {
  readonly theme: FigureTheme;
  readonly headline: HeadlineContent;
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
  const headline = useHeadlineContent();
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
      {choice.source !== SCENE_PICTURE && (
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

  return [{ ...choice, theme, headline, spanUs } satisfies PictureExportSettings, fields] as const;
}

/** Returns the figures' display names. For the small protocols, the logs figure is called "processes". */
export function getFigureDisplayNames(
  { shell, protocols }: Texts,
  hasProcesses: boolean,
): { readonly [F in FigureName]: string } {
  return { cluster: shell.cluster, logs: hasProcesses ? protocols.processes : shell.logs, diagram: shell.spaceTime };
}

function listExportSources(texts: PicturesTexts): readonly ExportSource[] {
  const names = {
    ...getFigureDisplayNames(texts, isSmallProtocol(appStore.getState().scenario)),
    story: texts.story.name,
  };
  const picture = getSceneDiagram(appStore.getState());
  const parts: ExportSource[] =
    findScenePicture() === null || picture === 'none'
      ? []
      : [{ name: texts.pictures.names[picture], source: SCENE_PICTURE }];
  return [
    { name: texts.figures.picture.screen, source: SCREEN },
    ...(Object.keys(EXPORT_VIEWS) as ExportViewName[]).map((source) => ({ name: names[source], source })),
    ...parts,
  ];
}

export function getPictureFileName({ name }: PictureExportSettings): string {
  return `raftlight-${name.toLowerCase().replaceAll(' ', '-')}`;
}

const FIGURES_BY_PANE = new Map<PaneId, FigureName>([
  ['cluster', 'cluster'],
  ['logs', 'logs'],
  ['spaceTime', 'diagram'],
]);

/** Returns the figures that the page shows. A phone's tabs, or a stop's own figure, may leave none of them in sight. */
function listShownFigures(state: AppState): readonly FigureName[] {
  const { main, beside } = getLayout(state);
  const shown = [main, ...beside].flatMap(({ active }) => FIGURES_BY_PANE.get(active) ?? []);
  return shown.length > 0 ? shown : ['cluster', 'logs'];
}

function buildCurrentScreen(settings: PictureExportSettings): Figure {
  const { tag = '', above = '', main, below = '' } = settings.headline;
  const screen = { above: `${tag} ${above}`, main, below, figures: listShownFigures(appStore.getState()) };
  return buildScreenFigure(getCurrentFigureSubject(settings), screen);
}

/** Returns the file's text. A list of messages is the same for every figure. */
export function exportAsText(settings: PictureExportSettings, format: ExportFormatName): string | null {
  const { source, theme } = settings;
  if (format === 'svg' || source === SCENE_PICTURE) return buildExportedSvg(settings);
  if (format === 'tex' && source === SCREEN) return figureToTikz(buildCurrentScreen(settings));
  return FIGURE_EXPORTERS[format](getCurrentFigureSubject(settings), {
    view: source === SCREEN ? 'cluster' : source,
    theme,
  });
}

export function isScenePicture({ source }: PictureExportSettings): boolean {
  return source === SCENE_PICTURE;
}

/** Returns the figure that a recording would show, or null. A headline's height changes, so the screen gives its first figure. */
export function getRecordedFigure({ source }: PictureExportSettings): FigureName | null {
  if (source === SCREEN) return listShownFigures(appStore.getState())[0] ?? null;
  return source === SCENE_PICTURE || source === 'story' ? null : source;
}

/** Returns the SVG to export and preview. Null if the scene's picture has left the page. */
export function buildExportedSvg(settings: PictureExportSettings): string | null {
  const { source, theme } = settings;
  if (source === SCREEN) return figureToSvg(describeHistory(buildCurrentScreen(settings)), theme);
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
