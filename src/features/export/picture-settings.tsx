import { useEffect, useEffectEvent, useState } from 'react';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { SelectField } from '#page/controls/fields.tsx';
import { useHeadlineContent } from '#page/headline/headline.tsx';
import type { HeadlineContent } from '#page/headline/headline-content.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { getSceneDiagram, getTimestampMode } from '#page/scene/diagram-options.ts';
import { getHiddenValues } from '#page/scene/focus.ts';
import { getTopic } from '#page/scene/narration.ts';
import { getDisplayedQuestion } from '#page/scene/quiz.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useSceneTextLocalizer } from '#page/store/texts.ts';
import type { PaneId } from '#page/store/view/pane-choice.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { describeHistory } from '#picture/logs/describe-history.ts';
import type { Figure, FigureTheme } from '#picture/marks/mark.ts';
import { formatNotRaftWarning } from '#picture/not-raft.ts';
import { formatFigureTitle } from '#picture/svg/title.ts';
import { formatChoiceLabel, getChoiceLabels } from '#scenario/choice-labels.ts';
import { getChoiceText, isSmallProtocol } from '#scenario/types.ts';
import type { Texts } from '#texts/texts.ts';
import { capturePagePart, findPagePart, isPagePart, type PagePart } from './capture/page-parts.ts';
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

/** Something that can be exported: a figure that is drawn for the file, or a part of the page as it is displayed. */
interface ExportSource {
  readonly name: string;
  readonly source: ExportViewName | PagePart;
}

/** What an exported picture or recording shows. */
export interface PictureExportSettings extends ExportSource {
  readonly theme: FigureTheme;
  readonly headline: HeadlineContent;
  /** The choices of the open question, with their labels. */
  readonly answers: readonly string[];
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
  const answers = useOpenChoices();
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
      <SelectField
        label={picture.ground}
        value={theme}
        options={THEMES.map((value) => ({ value, label: picture.grounds[value] }))}
        onChange={(value) => setTheme(value as FigureTheme)}
      />
      {hasTimeRange(choice) && (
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

  return [{ ...choice, theme, headline, answers, spanUs } satisfies PictureExportSettings, fields] as const;
}

function useOpenChoices(): readonly string[] {
  const localize = useSceneTextLocalizer();
  const state = appStore.getState();
  const question = getDisplayedQuestion(state);
  const labels = getChoiceLabels(state.scenario);
  const choices = question?.stage === 'asked' ? (question.json.choices ?? []) : [];
  return choices.map((choice, index) => `(${formatChoiceLabel(labels, index)}) ${localize(getChoiceText(choice))}`);
}

/** Whether an export has a time range. The screen has one for its recording and its list of messages. */
function hasTimeRange({ source }: ExportSource): boolean {
  return source === 'screen' || !isPagePart(source);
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
  const offer = (source: PagePart, name: string): ExportSource[] =>
    findPagePart(source) === null ? [] : [{ name, source }];
  return [
    ...offer('screen', texts.figures.picture.screen),
    ...(Object.keys(EXPORT_VIEWS) as ExportViewName[]).map((source) => ({ name: names[source], source })),
    ...offer('code', texts.shell.code),
    ...(picture === 'none' ? [] : offer('scenePicture', texts.pictures.names[picture])),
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

/** Returns the figures that can be drawn in place of the screen's panes. A comparison or a stop's figure has none. */
export function listScreenFigures(): readonly FigureName[] {
  const { main, beside, isComparison, column } = getLayout(appStore.getState());
  if (isComparison && column !== 'debugger') return [];
  return [main, ...beside].flatMap(({ active }) => FIGURES_BY_PANE.get(active) ?? []);
}

/** Draws the screen as a figure, because TikZ needs marks, which a capture of the page does not have. */
function redrawScreen(settings: PictureExportSettings): Figure {
  const { tag = '', above = '', main, below = '' } = settings.headline;
  const screen = { above: `${tag} ${above}`, main, below, choices: settings.answers, figures: listScreenFigures() };
  return buildScreenFigure(getCurrentFigureSubject(settings), screen);
}

export function canExportAs(settings: PictureExportSettings, format: ExportFormatName): boolean {
  if (format === 'tex' && settings.source === 'screen') return listScreenFigures().length > 0;
  return format === 'svg' || hasTimeRange(settings);
}

/** Returns the text of a file other than the SVG. A list of messages is the same for every figure. */
export function exportAsText(settings: PictureExportSettings, format: Exclude<ExportFormatName, 'svg'>): string {
  const { source, theme } = settings;
  if (format === 'tex' && source === 'screen') return figureToTikz(redrawScreen(settings));
  const view = isPagePart(source) ? 'cluster' : source;
  return FIGURE_EXPORTERS[format](getCurrentFigureSubject(settings), { view, theme });
}

/** Returns the figure that a recording would show, or null. A headline's height changes, so the screen gives its first figure. */
export function getRecordedFigure({ source }: PictureExportSettings): FigureName | null {
  if (source === 'screen') return listScreenFigures()[0] ?? 'cluster';
  return isPagePart(source) || source === 'story' ? null : source;
}

/** Returns the SVG to export and preview. Null until a part of the page is captured, or if it has left the page. */
export function useExportedSvg(settings: PictureExportSettings): string | null {
  const { source, theme } = settings;
  const [captured, setCaptured] = useState<string | null>(null);

  const capture = useEffectEvent((part: PagePart, partTheme: FigureTheme) => {
    const subject = getCurrentFigureSubject(settings);
    const isScreen = part === 'screen';
    const caption = {
      title: isScreen ? settings.headline.main : formatFigureTitle(settings.name, subject),
      description: isScreen ? describeHistory(redrawScreen(settings)).description : undefined,
      warning: formatNotRaftWarning(subject),
    };
    setCaptured(capturePagePart(part, partTheme, caption));
  });
  // The dialog pauses the run, and the page needs a frame to show that.
  useEffect(() => {
    if (!isPagePart(source)) return undefined;
    const frame = requestAnimationFrame(() => capture(source, theme));
    return () => cancelAnimationFrame(frame);
  }, [source, theme]);

  return isPagePart(source)
    ? captured
    : FIGURE_EXPORTERS.svg(getCurrentFigureSubject(settings), { view: source, theme });
}

/** Returns the current moment and the time range before it, as input for a figure. */
export function getCurrentFigureSubject({ spanUs }: PictureExportSettings): FigureInput {
  const state = appStore.getState();
  const { scenario, language, cursor } = state;
  const fromUs = getSpanStartUs(cursor.atUs, spanUs);
  const subject = createFigureInput(scenario, currentTimeline(state), cursor, fromUs, getScriptTexts(language));
  return { ...subject, stamps: getTimestampMode(state), topic: getTopic(state), hidden: getHiddenValues(state) };
}
