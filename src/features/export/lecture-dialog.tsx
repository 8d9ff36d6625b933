import { isSmallProtocol } from '#scenario/types.ts';
import { type QuizContext, useQuizContext } from './quiz/quiz-context.ts';
import './pictures.css';
import { useEffect, useMemo, useState } from 'react';
import { escapeHtml } from '#base/escape-html.ts';
import type { AsyncJob } from '#base/job.ts';
import { hasSpeakerNotes } from '#languages/script/model/writing/private-lines.ts';
import { Button } from '#page/controls/button.tsx';
import { CheckboxField } from '#page/controls/fields.tsx';
import { ModalDialog, SandboxWarning, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { withReplacedScenario } from '#page/scene/quiz.ts';
import type { LinkPurpose } from '#page/sharing/disclosure.ts';
import { buildLectureFile } from '#page/sharing/lecture-file.ts';
import { downloadFile, getCsvSeparator, titleToFileName } from '#page/sharing/save-file.ts';
import { buildLectureHash } from '#page/sharing/share.ts';
import { CopyField, ShareOption } from '#page/sharing/share-dialog.tsx';
import { type SlideNode, splitSlideText } from '#page/shell/slide/slide-blocks.ts';
import { slideMarkdown } from '#page/shell/slide/slide-view.tsx';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { loadPicture } from '#page/store/picture-store.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { toItemOrigin } from '#page/store/scene/stop-selection.ts';
import { appStore } from '#page/store/store.ts';
import { createSceneTextLocalizer, useFeatureTexts } from '#page/store/texts.ts';
import { buildIframeHtml, findSavedLectureElement, getPageBaseUrl, isLocalUrl } from '#page/store/view/page-url.ts';
import { listPictures } from '#scenario/library/pictures.ts';
import { getItemName, type Lecture, type Playlist, type Slide } from '#scenario/library/playlist.ts';
import { loadPlaylistScene } from '#scenario/library/scene.ts';
import { isLinkTooLarge, isLinkTooLong } from '#scenario/links/link.ts';
import { formatSceneLink, type LinkViewOptions } from '#scenario/links/scene-link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { runJob } from '#scheduler/run-job.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { type PrintJob, PrintJobView } from './handout.tsx';
import { buildPrintedStops, buildPrintedStory, buildPrintedWhatIfs, type PrintedScene } from './printed-stops.ts';
import { quizToCsv, quizToGift } from './quiz/quiz-files.ts';
import { getPicturesTexts, type PicturesTexts } from './texts/index.ts';

type SimulatedScene = Omit<PrintedScene, 'title'>;

interface PlannedScene extends PrintedScene {
  /** The scene's time slot in minutes from the start, such as `4–9`. Null for an overlay that takes no time. */
  readonly minutes: string | null;
  readonly embedHash: string;
}

const getQuizItems = ({ stops }: PlannedScene) => stops.flatMap(({ item }) => item ?? []);

/** Shares a lecture or one scene: its link, its web page, and behind two rows everything that can be printed, embedded or saved. */
export default function ShareLectureDialog({ request }: { readonly request: FeatureSlotProps['scenes'] }) {
  const { name } = request;
  const [address, setAddress] = useState(request.lecture.address);
  const lecture = useMemo(() => ({ ...request.lecture, address }), [request.lecture, address]);
  const { figures, dialogs, embed, playlists } = useFeatureTexts(getPicturesTexts);
  const { course } = figures;
  const [withSpeakerNotes, setWithSpeakerNotes] = useState(false);
  const [opensPresentation, setOpensPresentation] = useState(false);
  const [problems, setProblems] = useState<readonly string[]>([]);
  const purpose = withSpeakerNotes ? 'speaker' : 'students';
  const link = useLectureLink(lecture, purpose, opensPresentation);
  const isLong = link !== null && (link.isTooLarge || isLinkTooLong(link.url));

  const hasNotes = lecture.list.some(({ own, slide }) => (own ? hasSpeakerNotes(own.scenario) : slide?.notes));
  const hasPictures = listPictures(lecture.list).length > 0;
  const whatIfs = lecture.list.flatMap((item) => item.whatIfs ?? []);
  const reportProblem = (problem: string): void => setProblems([problem]);
  const fileProps: FileProps = { name, lecture, purpose, onProblem: reportProblem };
  const notesBox = hasNotes && (
    <CheckboxField label={dialogs.share.withSpeakerNotes} checked={withSpeakerNotes} onChange={setWithSpeakerNotes} />
  );
  const webPage = (
    <FeatureSlot
      at="lecturePage"
      name={name}
      lecture={lecture}
      withSpeakerNotes={withSpeakerNotes}
      onAddress={setAddress}
    />
  );

  return (
    <ModalDialog title={course.title(name)}>
      <div className="share-form">
        {hasPictures && notesBox}
        {hasPictures && webPage}
        {hasPictures && findSavedLectureElement() === null && <p className="window-note">{course.noPictures}</p>}
        {link?.isTooLarge !== true && (
          <>
            <p className="window-note">{course.about(whatIfs.length)}</p>
            <CopyField
              label={course.link}
              text={link?.url ?? dialogs.share.making}
              isReady={link !== null}
              isSecondary={hasPictures}
              button={dialogs.share.copy}
              copied={playlists.copied}
              onProblem={reportProblem}
            />
          </>
        )}
        {isLong && (
          <>
            <p className="window-note">{link.isTooLarge ? dialogs.share.tooLarge : course.tooLong}</p>
            <div className="share-row">
              <SaveLectureButton {...fileProps} />
            </div>
          </>
        )}
        {isLocalUrl(getPageBaseUrl().url) && <p className="window-note">{embed.onlyHere}</p>}
        {!hasPictures && notesBox}
        {link?.isTooLarge !== true && (
          <CheckboxField label={course.opensPresentation} checked={opensPresentation} onChange={setOpensPresentation} />
        )}
        {!hasPictures && webPage}
        <ValidationErrorList problems={problems} />
        <Exports {...fileProps} />
      </div>
    </ModalDialog>
  );
}

interface LectureLink {
  readonly url: string;
  /** Whether it is beyond what a page can open. */
  readonly isTooLarge: boolean;
}

async function buildLectureLink(lecture: Lecture, purpose: LinkPurpose, view: LinkViewOptions): Promise<LectureLink> {
  const hash = await buildLinkHash(lecture, purpose, view);
  return { url: getPageBaseUrl().url + hash, isTooLarge: await isLinkTooLarge(hash, deflateCompression) };
}

/** Null while the link for these very options is being built, so that no earlier one with speaker notes is copied. */
function useLectureLink(lecture: Lecture, purpose: LinkPurpose, opensPresentation: boolean): LectureLink | null {
  const pending = useMemo(
    () => buildLectureLink(lecture, purpose, opensPresentation ? { mode: 'presentation' } : {}),
    [lecture, purpose, opensPresentation],
  );
  const [built, setBuilt] = useState<{ readonly pending: Promise<LectureLink>; readonly link: LectureLink } | null>(
    null,
  );

  useEffect(() => {
    let isCurrent = true;
    void pending.then((link) => isCurrent && setBuilt({ pending, link }));
    return () => {
      isCurrent = false;
    };
  }, [pending]);
  return built?.pending === pending ? built.link : null;
}

type FileProps = FeatureSlotProps['scenes'] & {
  readonly purpose: LinkPurpose;
  readonly onProblem: (problem: string) => void;
};

const toFileName = (lectureName: string): string => titleToFileName(lectureName) || 'raftlight';

/** Saves what the link holds, and the pictures, as a file. */
function SaveLectureButton({ lecture, name, purpose, onProblem }: FileProps) {
  const { course } = useFeatureTexts(getPicturesTexts).figures;
  const save = async (): Promise<void> => {
    const { text, problem } = await buildLectureFile(lecture, purpose);
    downloadFile(`${toFileName(name)}.raftlight.json`, text, 'application/json');
    if (problem !== null) onProblem(problem);
  };
  return (
    <Button variant="secondary" onClick={() => void save()}>
      {course.saveLecture}
    </Button>
  );
}

function Exports(props: FileProps) {
  const { lecture, name } = props;
  const { list } = lecture;
  const texts = useFeatureTexts(getPicturesTexts);
  const { course, handout } = texts.figures;
  const { quiz, embed } = texts;
  const getTitle = useSceneTitle();
  const simulated = useSimulatedScenes(list);
  const links = useCourseLinks(lecture);
  const [paper, setPaper] = useState<PrintJob | null>(null);

  const scenes = usePlaylistSchedule(list).map(({ item, from, to }, index): PlannedScene => {
    const embedHash = links?.embeds[index] ?? '';
    return {
      slide: item.slide,
      title: getTitle(item),
      minutes: from === to ? null : `${from}–${to}`,
      embedHash,
      stops: [],
      story: [],
      ...simulated?.[index],
    };
  });

  const hash = links?.hash ?? null;
  const file = toFileName(name);
  const isReady = simulated !== null && links !== null;
  const questions = scenes.flatMap(getQuizItems);
  const linkedCount = questions.filter(({ caveat }) => caveat !== null).length;
  const hasQuestions = isReady && questions.length > 0;
  const hasHandout = hasQuestions || (isReady && list.some(({ slide, whatIfs }) => (slide ?? whatIfs) !== undefined));

  const saveGift = (): void => {
    const asking = scenes.filter((scene) => getQuizItems(scene).length > 0);
    const categories = asking.map((scene) => quizToGift(scene.title, getQuizItems(scene), quiz));
    downloadFile(`${file}.gift.txt`, categories.join('\n'));
  };
  const saveCsv = (): void =>
    downloadFile(`${file}.csv`, quizToCsv(quiz.columns, questions, getCsvSeparator()), 'text/csv');

  const aboutQuestions = hasQuestions ? course.aboutQuestions : quiz.none;
  return (
    <>
      <ShareOption title={course.print}>
        <SandboxWarning />
        <p className="window-note" role="status">
          {isReady ? aboutQuestions : course.coming}
        </p>
        {linkedCount > 0 && <p className="window-note">{course.needLink(linkedCount)}</p>}
        <div className="share-row">
          {(['handout', 'key'] as const).map((kind) => (
            <Button
              key={kind}
              variant="secondary"
              disabled={kind === 'key' ? !hasQuestions : !hasHandout}
              onClick={() => setPaper({ kind, title: name, hash, scenes })}
            >
              {handout.print[kind]}
            </Button>
          ))}
        </div>
        {scenes.length > 1 && (
          <SchedulePlan scenes={scenes.filter(({ minutes }) => minutes !== null)} isCounted={isReady} />
        )}
      </ShareOption>
      <ShareOption title={course.files}>
        <SandboxWarning />
        <div className="share-row">
          <SaveLectureButton {...props} />
          <Button variant="secondary" disabled={!hasQuestions} onClick={saveGift}>
            {quiz.saveGift}
          </Button>
          <Button variant="secondary" disabled={!hasQuestions} onClick={saveCsv}>
            {quiz.saveCsv}
          </Button>
        </div>
        <p className="window-note">
          {course.aboutFile} {course.noSecret}
        </p>
        <CopyField
          label={course.frames}
          text={isReady ? buildEmbedHtml(scenes, texts) : ''}
          rows={2}
          isReady={isReady}
          button={embed.copyCode}
          copied={embed.copied}
          onProblem={props.onProblem}
        />
      </ShareOption>
      {paper !== null && <PrintJobView paper={paper} />}
    </>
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

/** Returns each scene's stops, questions and story, or null until all scenes have been simulated. */
function useSimulatedScenes(list: Playlist): readonly SimulatedScene[] | null {
  const [context] = useState(useQuizContext());
  const [scenes, setScenes] = useState<readonly SimulatedScene[] | null>(null);
  useEffect(() => {
    void loadWithRetry('scene', () => runJob(simulateScenes(list, context))).then(setScenes);
  }, [list, context]);
  return scenes;
}

async function* simulateScenes(list: Playlist, context: QuizContext): AsyncJob<readonly SimulatedScene[]> {
  const all: SimulatedScene[] = [];
  for (const item of list) {
    const whatIfs = yield* buildPrintedWhatIfs(item.whatIfs ?? [], context);
    if (item.slide !== undefined) {
      const { markdown, picture } = item.slide;
      if (markdown !== undefined) await slideMarkdown.load();
      all.push({ stops: [], story: [], whatIfs, pictureUrl: picture && (await loadPicture(picture)) });
      continue;
    }

    const scene = await loadPlaylistScene(item);
    if (!scene.ok) throw new Error(`the library has no scene ${getItemName(item)}`);
    const state = appStore.getState();
    if (isSmallProtocol(scene.value)) await loadProtocolTexts(state.language);
    const alone = { ...withReplacedScenario(state, scene.value), source: toItemOrigin(item), timestamps: null };
    const localize = createSceneTextLocalizer(state.language, scene.value.about);
    const named = { ...context, localize, name: getHostNamer(scene.value) };
    all.push({
      stops: await buildPrintedStops(alone, named, null, false),
      story: buildPrintedStory(alone, named),
      whatIfs,
    });
    yield;
  }
  return all;
}

interface CourseLinks {
  /** Null if the lecture is too large for a link. */
  readonly hash: string | null;
  readonly embeds: readonly string[];
}

/** Returns the hashes of the lecture and of each scene's embed, or null while own scenes are being compressed. */
function useCourseLinks(lecture: Lecture): CourseLinks | null {
  const [links, setLinks] = useState<CourseLinks | null>(null);
  useEffect(() => {
    void buildCourseLinks(lecture).then(setLinks);
  }, [lecture]);
  return links;
}

async function buildCourseLinks(lecture: Lecture): Promise<CourseLinks> {
  const embeds: string[] = [];
  for (const { whatIfs: _, ...item } of lecture.list)
    embeds.push(item.slide === undefined ? await buildLinkHash({ list: [item] }, 'students', { mode: 'embed' }) : '');
  const hash = await buildLinkHash(lecture, 'students');
  return { hash: (await isLinkTooLarge(hash, deflateCompression)) ? null : hash, embeds };
}

/**
 * Returns the hash of a lecture's link, which includes the current language unless that is English. A whole scene of
 * the library gets its short link.
 */
async function buildLinkHash(lecture: Lecture, purpose: LinkPurpose, options: LinkViewOptions = {}): Promise<string> {
  const { language } = appStore.getState();
  const view = language === 'en' ? options : { ...options, language };
  const [first, second] = lecture.list;
  if (first?.id === undefined || (lecture.id ?? second ?? first.own ?? first.selection ?? first.whatIfs) !== undefined)
    return buildLectureHash(lecture, purpose, view);
  return formatSceneLink({ scene: first.id, variant: first.variant, position: null, view });
}

/** Builds the iframe code. An iframe shows one scene, so a list gets a heading and an iframe for each. A slide is text. */
function buildEmbedHtml(scenes: readonly PlannedScene[], { embed }: PicturesTexts): string {
  const parts = scenes.map(({ embedHash, title, slide }) => {
    const heading = `<h3>${escapeHtml(title)}</h3>\n`;
    if (slide !== undefined) return heading + buildSlideHtml(slide);

    const frame = buildIframeHtml(getPageBaseUrl().url + embedHash, embed.iframeTitle(title));
    return scenes.length === 1 ? frame : heading + frame;
  });
  return parts.join('\n');
}

function buildSlideHtml({ text, markdown }: Slide): string {
  const content = markdown === undefined ? splitSlideText(text) : slideMarkdown.get().parseSlideMarkdown(markdown);
  return content.map(toHtml).join('\n');
}

function toHtml(node: SlideNode): string {
  if (typeof node === 'string') return escapeHtml(node);

  const { tag, attributes = {}, children } = node;
  if (tag === 'br') return '<br>';

  const inner = children.map(toHtml).join('');
  const pairs = Object.entries(attributes).map(([name, value]) => `${name}="${escapeHtml(String(value))}"`);
  const opening = [tag, ...pairs].join(' ');
  return `<${opening}>${tag === 'p' ? inner.trimEnd().replaceAll('\n', '<br>') : inner}</${tag}>`;
}
