import { isSmallProtocol } from '#scenario/types.ts';
import './pictures.css';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { at } from '#base/assert.ts';
import { escapeHtml } from '#base/escape-html.ts';
import type { AsyncWork } from '#base/work.ts';
import { Button } from '#page/controls/button.tsx';
import { ModalDialog, SandboxWarning } from '#page/controls/modal-dialog.tsx';
import { usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { withReplacedScenario } from '#page/scene/quiz.ts';
import { downloadFile, getCsvSeparator, titleToFileName } from '#page/sharing/save-file.ts';
import { buildPlaylistHash } from '#page/sharing/share.ts';
import { splitSlideText } from '#page/shell/slide/slide-blocks.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { toItemOrigin } from '#page/store/scene/stop-selection.ts';
import { appStore } from '#page/store/store.ts';
import { createSceneTextLocalizer, type PageTextContext, useFeatureTexts, useTextContext } from '#page/store/texts.ts';
import { buildIframeHtml, getPageBaseUrl, isLocalUrl } from '#page/store/view/page-url.ts';
import type { DialogRequest } from '#page/store/view/view-types.ts';
import { getItemName, type Playlist, type PlaylistItem } from '#scenario/library/playlist.ts';
import { loadPlaylistScene } from '#scenario/library/scene.ts';
import { formatSceneLink, type LinkViewOptions } from '#scenario/links/scene-link.ts';
import { runWork } from '#scheduler/run-work.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { type PrintJob, PrintJobView } from './handout.tsx';
import { buildPrintedStops, buildPrintedStory, type PrintedScene } from './printed-stops.ts';
import { quizToCsv, quizToGift } from './quiz/quiz-files.ts';
import { getPicturesTexts, type PicturesTexts } from './texts/index.ts';

type CourseRequest = Extract<DialogRequest, { readonly kind: 'course' }>;

type SimulatedScene = Omit<PrintedScene, 'title'>;

interface PlannedScene extends PrintedScene {
  /** The scene's time slot in minutes from the start, such as `4–9`. */
  readonly minutes: string;
  readonly embedHash: string;
}

const getQuizItems = ({ stops }: PlannedScene) => stops.flatMap(({ item }) => item ?? []);

/** Exports course material for one or more scenes: a schedule, a link, embed code, quiz questions and handouts. */
export default function CourseExportDialog({ request }: { readonly request: CourseRequest }) {
  const { list } = request;
  const texts = useFeatureTexts(getPicturesTexts);
  const { course, handout } = texts.figures;
  const { quiz, embed } = texts;
  const getTitle = useSceneTitle();
  const simulated = useSimulatedScenes(list);
  const links = useCourseLinks(list);
  const [paper, setPaper] = useState<PrintJob | null>(null);

  const scenes = usePlaylistSchedule(list).map(({ item, from, to }, index): PlannedScene => {
    const embedHash = links?.embeds[index] ?? '';
    return {
      slide: item.slide,
      title: getTitle(item),
      minutes: `${from}–${to}`,
      embedHash,
      stops: [],
      story: [],
      ...simulated?.[index],
    };
  });

  const name = scenes.length === 1 ? at(scenes, 0).title : request.name;
  const { url } = getPageBaseUrl();
  const hash = links?.hash ?? '';
  const file = titleToFileName(name) || 'raftlight';
  const frames = buildEmbedHtml(scenes, texts);
  const scenesWithQuestions = scenes.filter((scene) => getQuizItems(scene).length > 0);
  const linkedCount = scenes.flatMap(getQuizItems).filter(({ caveat }) => caveat !== null).length;
  const gift = (): string =>
    scenesWithQuestions.map((scene) => quizToGift(scene.title, getQuizItems(scene), quiz)).join('\n');

  const hasQuestions = scenesWithQuestions.length > 0;
  const hasHandout = hasQuestions || (simulated !== null && list.some(({ slide }) => slide !== undefined));
  const exportActions = [
    [quiz.saveGift, hasQuestions, () => downloadFile(`${file}.gift.txt`, gift())],
    [
      quiz.saveCsv,
      hasQuestions,
      () =>
        downloadFile(
          `${file}.csv`,
          quizToCsv(quiz.columns, scenes.flatMap(getQuizItems), getCsvSeparator()),
          'text/csv',
        ),
    ],
    [handout.print.handout, hasHandout, () => setPaper({ kind: 'handout', title: name, hash, scenes })],
    [handout.print.key, hasQuestions, () => setPaper({ kind: 'key', title: name, hash, scenes })],
  ] as const;
  const savePage = (): void =>
    downloadFile(`${file}.html`, buildCoursePageHtml(name, url + hash, scenes, texts), 'text/html');

  return (
    <ModalDialog title={course.title + texts.common.signs.colon + name} wide>
      <SandboxWarning />
      {isLocalUrl(url) && <p className="window-note">{embed.onlyHere}</p>}
      <CopyField label={course.link} value={url + hash} rows={1} />
      <p className="window-note">{course.noSecret}</p>
      <h3>{course.questions}</h3>
      <p className="window-note" role="status">
        {simulated === null ? course.coming : scenesWithQuestions.length === 0 ? quiz.none : course.aboutQuestions}
      </p>
      {linkedCount > 0 && <p className="window-note">{course.needLink(linkedCount)}</p>}
      <div className="share-row">
        {exportActions.map(([label, isOffered, onClick]) => (
          <Button key={label} variant="secondary" disabled={!isOffered} onClick={onClick}>
            {label}
          </Button>
        ))}
      </div>
      <CopyField label={course.frames} value={frames} rows={2}>
        <Button variant="secondary" onClick={savePage}>
          {course.savePage}
        </Button>
      </CopyField>
      {scenes.length > 1 && (
        <>
          <h3>{course.plan}</h3>
          <SchedulePlan scenes={scenes} isCounted={simulated !== null} />
        </>
      )}
      {paper !== null && <PrintJobView paper={paper} />}
    </ModalDialog>
  );
}

function SchedulePlan({
  scenes,
  isCounted,
}: {
  readonly scenes: readonly PlannedScene[];
  readonly isCounted: boolean;
}) {
  const { columns } = useFeatureTexts(getPicturesTexts).figures.course;
  return (
    <table className="course-plan">
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column}>{column}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {scenes.map((scene) => (
          <tr key={scene.minutes}>
            <td>{scene.minutes}</td>
            <td>{scene.title}</td>
            <td>{isCounted && getQuizItems(scene).length}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A read-only text with a copy button. If clipboard access fails, the text is selected for manual copying. */
function CopyField(props: {
  readonly label: string;
  readonly value: string;
  readonly rows: number;
  readonly children?: ReactNode;
}) {
  const { figures, dialogs } = useFeatureTexts(getPicturesTexts);
  const field = useRef<HTMLTextAreaElement>(null);
  const [status, setStatus] = useState('');

  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(props.value);
      setStatus(figures.course.copied);
    } catch {
      field.current?.select();
      setStatus(dialogs.share.notCopied);
    }
  };

  return (
    <section aria-label={props.label}>
      <h3>{props.label}</h3>
      <textarea
        ref={field}
        className="share-link share-code"
        aria-label={props.label}
        rows={props.rows}
        value={props.value}
        readOnly
      />
      <div className="share-row">
        <Button variant="secondary" onClick={() => void copy()}>
          {figures.course.copy}
        </Button>
        {props.children}
        <span role="status">{status}</span>
      </div>
    </section>
  );
}

/** Returns each scene's stops, questions and story, or null until all scenes have been simulated. */
function useSimulatedScenes(list: Playlist): readonly SimulatedScene[] | null {
  const [context] = useState(useTextContext());
  const [scenes, setScenes] = useState<readonly SimulatedScene[] | null>(null);
  useEffect(() => {
    void loadWithRetry('scene', () => runWork(simulateScenes(list, context))).then(setScenes);
  }, [list, context]);
  return scenes;
}

async function* simulateScenes(list: Playlist, context: PageTextContext): AsyncWork<readonly SimulatedScene[]> {
  const all: SimulatedScene[] = [];
  for (const item of list) {
    if (item.slide !== undefined) {
      all.push({ stops: [], story: [] });
      continue;
    }

    const scene = await loadPlaylistScene(item);
    if (!scene.ok) throw new Error(`the library has no scene ${getItemName(item)}`);
    const state = appStore.getState();
    if (isSmallProtocol(scene.value)) await loadProtocolTexts(state.language);
    const alone = { ...withReplacedScenario(state, scene.value), source: toItemOrigin(item), timestamps: null };
    const localize = createSceneTextLocalizer(state.language, scene.value.about);
    const named = { ...context, localize, name: getHostNamer(scene.value) };
    all.push({ stops: await buildPrintedStops(alone, named, null, false), story: buildPrintedStory(alone, named) });
    yield;
  }
  return all;
}

interface CourseLinks {
  readonly hash: string;
  readonly embeds: readonly string[];
}

/** Returns the hashes of the list and of each scene's frame, or null while own scenes are being compressed. */
function useCourseLinks(list: Playlist): CourseLinks | null {
  const [links, setLinks] = useState<CourseLinks | null>(null);
  useEffect(() => {
    void buildCourseLinks(list).then(setLinks);
  }, [list]);
  return links;
}

/** The links include the current language unless that is English. */
async function buildCourseLinks(list: Playlist): Promise<CourseLinks> {
  const { language } = appStore.getState();
  const view = language === 'en' ? {} : { language };
  const [first, second] = list;
  return {
    hash: await (first !== undefined && second === undefined
      ? buildSceneHash(first, view)
      : buildPlaylistHash(list, 'students', view)),
    embeds: await Promise.all(list.map((item) => buildSceneHash(item, { ...view, mode: 'embed' }))),
  };
}

async function buildSceneHash(item: PlaylistItem, view: LinkViewOptions): Promise<string> {
  if (item.slide !== undefined || item.own !== undefined || item.selection !== undefined)
    return buildPlaylistHash([item], 'students', view);
  return formatSceneLink({ scene: item.id, variant: item.variant, position: null, view });
}

/** Builds the iframe code. An iframe shows one scene, so a list gets a heading and an iframe for each. A slide is text. */
function buildEmbedHtml(scenes: readonly PlannedScene[], { embed }: PicturesTexts): string {
  const parts = scenes.map(({ embedHash, title, slide }) => {
    const heading = `<h3>${escapeHtml(title)}</h3>\n`;
    if (slide !== undefined) return heading + buildSlideHtml(slide.text);

    const frame = buildIframeHtml(getPageBaseUrl().url + embedHash, embed.frameTitle(title));
    return scenes.length === 1 ? frame : heading + frame;
  });
  return parts.join('\n');
}

function buildSlideHtml(slideText: string): string {
  return splitSlideText(slideText)
    .map(({ isCode, text }) =>
      isCode ? `<pre>${escapeHtml(text)}</pre>` : `<p>${escapeHtml(text.trimEnd()).replaceAll('\n', '<br>')}</p>`,
    )
    .join('\n');
}

/** Builds a standalone HTML page with the link, the schedule and the embedded scenes. */
function buildCoursePageHtml(
  name: string,
  link: string,
  scenes: readonly PlannedScene[],
  texts: PicturesTexts,
): string {
  const { columns, plan } = texts.figures.course;
  const row = (tag: string, cells: readonly string[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeHtml(cell)}</${tag}>`).join('')}</tr>`;
  return [
    `<!doctype html>\n<html lang="${appStore.getState().language}">\n<meta charset="utf-8">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${escapeHtml(name)}</title>`,
    '<style>body { max-width: 60em; margin: auto; padding: 1em; font-family: sans-serif } td, th { padding-right: 1em; text-align: left }</style>',
    `<h1>${escapeHtml(name)}</h1>\n<p><a href="${escapeHtml(link)}">${escapeHtml(link)}</a></p>\n<h2>${escapeHtml(plan)}</h2>\n<table>`,
    row('th', columns.slice(0, 2)),
    ...scenes.map(({ minutes, title }) => row('td', [minutes, title])),
    `</table>\n${buildEmbedHtml(scenes, texts)}\n`,
  ].join('\n');
}
