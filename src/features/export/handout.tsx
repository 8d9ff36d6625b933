import { useQuizContext } from './quiz/quiz-context.ts';
import './pictures.css';
import { useEffect, useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { SelectField } from '#page/controls/fields.tsx';
import { openPrintDialog, PrintOnlyContent } from '#page/controls/print-layout.tsx';
import { fitsInQrCode, QrCode } from '#page/sharing/qr-code.tsx';
import { SlideText } from '#page/shell/slide/slide-view.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { sceneHasQuestions } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useScenarioTitle } from '#page/store/texts.ts';
import { getPageBaseUrl, isLocalUrl } from '#page/store/view/page-url.ts';
import { formatSceneLink } from '#scenario/links/scene-link.ts';
import type { FigureName } from './formats/picture.ts';
import { getFigureDisplayNames } from './picture-settings.tsx';
import {
  buildPrintedStops,
  buildPrintedStory,
  type NumberedQuestion,
  type PrintedScene,
  type PrintedStop,
  splitQuestionsIntoSheets,
} from './printed-stops.ts';
import { PrintedAnswer, PrintedQuestion } from './quiz/printed-question.tsx';
import { getPicturesTexts } from './texts/index.ts';

/** What to print: a handout with questions, its answer key, all stops as a picture strip, or one picture as a slide. */
export type PrintJob =
  | {
      readonly kind: 'handout' | 'key' | 'strip';
      readonly title: string;
      /** The URL fragment that links to the scenes, or null if there is no short link. */
      readonly hash: string | null;
      readonly scenes: readonly PrintedScene[];
    }
  | { readonly kind: 'slide'; readonly svg: string };

/** The dialog section for printing the current scene's stops. */
export function HandoutSection({ onPrint }: { readonly onPrint: (paper: PrintJob) => void }) {
  const context = useQuizContext();
  const title = useScenarioTitle();
  const { handout } = useFeatureTexts(getPicturesTexts).figures;
  const [view, setView] = useState<FigureName | null>(null);
  const kinds = useAppState(sceneHasQuestions) ? (['handout', 'key', 'strip'] as const) : (['strip'] as const);
  const names = getFigureDisplayNames(context.texts, context.name.isSmallProtocol === true);

  const print = async (kind: (typeof kinds)[number]): Promise<void> => {
    const state = appStore.getState();
    const { source } = state;
    const hash =
      source.kind === 'scene' ? formatSceneLink({ ...source, scene: source.id, position: null, view: {} }) : null;
    onPrint({
      kind,
      title,
      hash,
      scenes: [
        {
          title,
          stops: await buildPrintedStops(state, context, view, kind === 'strip'),
          story: kind === 'key' ? buildPrintedStory(state, context) : [],
        },
      ],
    });
  };

  return (
    <>
      <h3>{handout.heading}</h3>
      <p className="window-note">{handout.about}</p>
      <SelectField
        label={handout.of}
        value={view ?? ''}
        options={[
          { value: '', label: handout.fitting },
          ...(Object.keys(names) as FigureName[]).map((value) => ({ value, label: names[value] })),
        ]}
        onChange={(value) => setView(value === '' ? null : (value as FigureName))}
      />
      <div className="share-row">
        {kinds.map((kind) => (
          <Button key={kind} variant="secondary" onClick={() => void print(kind)}>
            {handout.print[kind]}
          </Button>
        ))}
      </div>
    </>
  );
}

/** A picture that is still loading would be blank on paper. */
function printWhenLoaded(kind: PrintJob['kind']): void {
  const loading = [...document.querySelectorAll<HTMLImageElement>('.paper img')].filter(({ complete }) => !complete);
  if (loading.length === 0) openPrintDialog(kind);
  else void Promise.allSettled(loading.map((image) => image.decode())).then(() => openPrintDialog(kind));
}

/** Renders a print job, and opens the browser's print dialog whenever the job changes. */
export function PrintJobView({ paper }: { readonly paper: PrintJob }) {
  useEffect(() => printWhenLoaded(paper.kind), [paper]);
  if (paper.kind === 'slide') {
    return (
      <PrintOnlyContent className="slide">
        <InlineSvg className="slide-picture" svg={paper.svg} />
      </PrintOnlyContent>
    );
  }

  const parts = splitQuestionsIntoSheets(paper.scenes);
  // Titles can repeat.
  const scenes = paper.scenes.map((scene, key) => ({ key, scene }));
  return (
    <PrintOnlyContent className={paper.kind}>
      <PrintHeader {...paper} />
      {paper.kind === 'strip' && <StopStrip stops={paper.scenes.flatMap(({ stops }) => stops)} />}
      {paper.kind === 'key' && parts.flat().map((question) => <PrintedAnswer key={question.number} {...question} />)}
      {paper.kind === 'key' && scenes.map(({ key, scene }) => <SceneFigures key={key} {...scene} />)}
      {paper.kind === 'key' && scenes.map(({ key, scene }) => <SceneStory key={key} {...scene} />)}
      {paper.kind === 'handout' && scenes.map(({ key, scene }) => <PrintedSlide key={key} {...scene} />)}
      {paper.kind === 'handout' &&
        parts.map((part, index) => (
          <QuestionSheet
            key={part[0]?.number}
            questions={part}
            sheetIndex={index}
            hasOwnPage={paper.scenes.length > 1}
          />
        ))}
      {paper.kind === 'handout' && <PrintedWhatIfs scenes={paper.scenes} />}
    </PrintOnlyContent>
  );
}

/** The page header: the title, a line for the student's name, and a link to the scenes. */
function PrintHeader({ kind, title, hash }: Exclude<PrintJob, { readonly kind: 'slide' }>) {
  const { quiz, embed, figures, common } = useFeatureTexts(getPicturesTexts);
  const { url } = getPageBaseUrl();
  // Nobody types a link that is too long for a QR code, such as that of a playlist with own scenes.
  const link = isLocalUrl(url) || hash === null || !fitsInQrCode(url + hash) ? null : url + hash;
  return (
    <header>
      <div>
        <h1>{kind === 'key' ? figures.handout.key + common.signs.colon + title : title}</h1>
        {link !== null && <p>{link}</p>}
        {kind === 'handout' && <p className="printed-name">{quiz.sheetHead}</p>}
      </div>
      {link !== null && <QrCode url={link} label={embed.qrImage(link)} />}
    </header>
  );
}

function InlineSvg({ svg, className }: { readonly svg: string; readonly className: string }) {
  return (
    <div
      className={className}
      ref={(node) => {
        if (node !== null) node.innerHTML = svg;
      }}
    />
  );
}

function Pictures({ pictures }: Pick<PrintedStop, 'pictures'>) {
  return (
    <div className="printed-pictures">
      {pictures.map(({ view, svg }) => (
        <InlineSvg key={view} className={`printed-${view}`} svg={svg} />
      ))}
    </div>
  );
}

function Panels({ panels }: Pick<PrintedStop, 'panels'>) {
  return (
    <div className="printed-panels">
      {panels.map(({ caption, svg }) => (
        <figure key={caption}>
          <figcaption>{caption}</figcaption>
          <InlineSvg className="printed-panel" svg={svg} />
        </figure>
      ))}
    </div>
  );
}

function PrintedSlide({ title, slide, pictureUrl }: PrintedScene) {
  if (pictureUrl) return <img className="printed-page" src={pictureUrl} alt={title} />;
  return (
    slide !== undefined && (
      <section className="printed-slide">
        <h2>{title}</h2>
        <SlideText slide={slide} />
      </section>
    )
  );
}

/** Prints the scenes' what-ifs. They follow all questions, on a page of their own. */
function PrintedWhatIfs({ scenes }: { readonly scenes: readonly PrintedScene[] }) {
  const { figures } = useFeatureTexts(getPicturesTexts);
  const whatIfs = scenes.flatMap(({ title: scene, whatIfs: own = [] }, index) =>
    own.map((whatIf) => ({ ...whatIf, scene, key: `${index} ${whatIf.id}` })),
  );
  if (whatIfs.length === 0) return null;

  return (
    <section className="printed-part" data-own-page>
      <h2>{figures.handout.whatIfs}</h2>
      <ol className="printed-stops">
        {whatIfs.map(({ key, scene, title, outcome, pictures }) => (
          <li key={key}>
            <p className="printed-text">
              <small>{scene}</small> <b>{title}</b> {outcome}
            </p>
            <Pictures pictures={pictures} />
          </li>
        ))}
      </ol>
    </section>
  );
}

/**
 * Prints the figures of a scene's stops. A figure gives answers away, so the key has it, and the students' handout does
 * not.
 */
function SceneFigures({ stops }: PrintedScene) {
  return stops
    .filter(({ panels }) => panels.length > 0)
    .map(({ stopIndex, text, panels }) => (
      <section key={stopIndex} className="printed-story">
        <h2>{text}</h2>
        <Panels panels={panels} />
      </section>
    ));
}

function StopStrip({ stops }: { readonly stops: readonly PrintedStop[] }) {
  const { spacetime } = useFeatureTexts(getPicturesTexts);
  return (
    <ol className="printed-stops">
      {stops.map(({ stopIndex, time, text, pictures, panels }, index) => (
        <li key={stopIndex} data-wide={panels.length > 0 || undefined}>
          <p className="printed-text">
            <b>{index + 1}.</b> <small>{spacetime.now(time)}</small> {text}
          </p>
          {panels.length > 0 ? <Panels panels={panels} /> : <Pictures pictures={pictures} />}
        </li>
      ))}
    </ol>
  );
}

interface QuestionSheetProps {
  readonly questions: readonly NumberedQuestion[];
  readonly sheetIndex: number;
  /** The parts of a single scene have one question each, which would leave their pages half empty. */
  readonly hasOwnPage: boolean;
}

function QuestionSheet({ questions, sheetIndex, hasOwnPage }: QuestionSheetProps) {
  const { figures } = useFeatureTexts(getPicturesTexts);
  return (
    <section className="printed-part" data-own-page={hasOwnPage}>
      {sheetIndex > 0 && <h2>{figures.handout.part(sheetIndex + 1, sheetIndex)}</h2>}
      <ol className="printed-stops">
        {questions.map(({ number, pictures, item }) => (
          <PrintedQuestion key={number} number={number} item={item}>
            <Pictures pictures={pictures} />
          </PrintedQuestion>
        ))}
      </ol>
    </section>
  );
}

function SceneStory({ title, story: parts }: PrintedScene) {
  const { story, common } = useFeatureTexts(getPicturesTexts);
  return parts.map((svg, index) => (
    <section key={svg} className="printed-story">
      {index === 0 && <h2>{story.name + common.signs.colon + title}</h2>}
      <InlineSvg className="printed-story-picture" svg={svg} />
    </section>
  ));
}
