import type { CorrectAnswer, RunStop } from '#analysis/questions/answer.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import { computeCorrectAnswer, findAllSceneStops, withUnmodifiedScene } from '#page/scene/quiz.ts';
import { loadScriptStops } from '#page/scene/script-stops.ts';
import { discloseScenario } from '#page/sharing/disclosure.ts';
import { findRevealByIndex, findStopByIndex, getRunStops, getStopFinder } from '#page/store/scene/scene-stops.ts';
import { isStopKept, skipsQuestions } from '#page/store/scene/stop-selection.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import type { AppState, ScenarioOrigin } from '#page/store/types.ts';
import { getPageBaseUrl } from '#page/store/view/page-url.ts';
import { getChoiceLabels } from '#scenario/choice-labels.ts';
import { appendLinkScreen, encodeRunLink } from '#scenario/links/link.ts';
import { formatSceneLink } from '#scenario/links/scene-link.ts';
import { getChoiceText } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { formatGuess, toCorrectGuess } from '#texts/describe/guess.ts';
import { removePictureRemarks } from './picture-remarks.ts';
import { buildPremises } from './premises.ts';
import type { QuizContext } from './quiz-context.ts';
import type { QuizAnswerKey, QuizItem } from './quiz-item.ts';

interface SceneQuestion extends QuizItem {
  readonly stopIndex: number;
}

/** Returns the questions that the current scene asks, with their answers, simulating the unmodified scene up to each reveal. */
export async function buildQuizItems(state: AppState, context: QuizContext): Promise<readonly SceneQuestion[]> {
  await loadScriptStops(state.scenario);
  const scene = withUnmodifiedScene(state);
  // Links and premises need the run, although a script's keys do not.
  findAllSceneStops(scene);
  const questions = getRunStops(scene).flatMap((json, stopIndex) =>
    json.question === undefined || skipsQuestions(state) || !isStopKept(state, stopIndex)
      ? []
      : [{ json, stopIndex, question: json.parts?.question ?? context.localize(json.question) }],
  );

  // An author's own texts stay as they are, since the same words may mean something else there.
  const premiseContext = state.source.kind === 'scene' ? withoutPicture(context) : context;

  return Promise.all(
    questions.map(async ({ json, stopIndex, question }): Promise<SceneQuestion> => {
      const answer = computeCorrectAnswer(scene, stopIndex);
      const right = toCorrectGuess(answer);
      return {
        stopIndex,
        ...describeSituation(scene, json, stopIndex, premiseContext),
        question,
        choices: (json.choices ?? []).map((choice) => context.localize(getChoiceText(choice))),
        choiceLabels: getChoiceLabels(scene.scenario),
        key: buildAnswerKey(answer, scene, stopIndex, context),
        right: right === null ? null : formatGuess(context, json, right),
        because: json.because === undefined ? '' : context.localize(json.because),
        link: await buildQuestionLink(scene, state.source, stopIndex),
      };
    }),
  );
}

function withoutPicture(context: QuizContext): QuizContext {
  return { ...context, localize: (text) => removePictureRemarks(context.localize(text), context.texts) };
}

function describeSituation(
  scene: AppState,
  stop: RunStop,
  stopIndex: number,
  context: QuizContext,
): Pick<QuizItem, 'premises' | 'caveat'> {
  const reached = getStopFinder(scene).all();
  const asked = findStopByIndex(getStopFinder(scene), stopIndex);
  // The author may have changed the run so that it never gets to the question.
  if (asked === null) return { premises: [{ kind: 'paragraph', text: context.localize(stop.text) }], caveat: null };

  const before = reached.slice(
    0,
    reached.findIndex((other) => other.stopIndex === stopIndex),
  );
  const question = {
    scenario: scene.scenario,
    timeline: currentTimeline(scene),
    stop,
    earlierStops: before.flatMap((other) => getRunStops(scene)[other.stopIndex] ?? []),
    askedStep: asked.step,
    revealStep: findRevealByIndex(scene, stopIndex)?.step ?? asked.step,
  };
  return buildPremises(question, context);
}

function buildAnswerKey(
  answer: CorrectAnswer | null,
  scene: AppState,
  stopIndex: number,
  { name, texts }: QuizContext,
): QuizAnswerKey | null {
  if (answer === null) return null;
  if (answer.kind === 'choice') return answer.right === null ? null : { kind: 'choice', right: answer.right };
  if (answer.kind === 'index') return answer;
  const { hosts } = currentTimeline(scene).worldAt(findRevealByIndex(scene, stopIndex)?.step ?? 0);
  const servers = hosts.filter(isServerHost);
  const options = servers.map(({ address }) => ({ name: name(address), isRight: answer.servers.includes(address) }));
  return {
    kind: 'servers',
    options: [...options, { name: texts.quiz.noServer, isRight: answer.servers.length === 0 }],
  };
}

/** Returns a link to the moment of a question. Empty for a page opened from a file, which others cannot reach. */
async function buildQuestionLink(scene: AppState, source: ScenarioOrigin, stopIndex: number): Promise<string> {
  const { scenario } = scene;
  const stop = findStopByIndex(getStopFinder(scene), stopIndex);
  const { url, isPublic } = getPageBaseUrl();
  if (!isPublic || stop === null) return '';
  const timeline = currentTimeline(scene);
  const position = { step: stop.step, offsetUs: stop.atUs - timeline.index.atUs(stop.step) };
  const fingerprint = stateHash(timeline.worldAt(stop.step));

  const hash =
    source.kind === 'scene'
      ? formatSceneLink({ scene: source.id, variant: source.variant, position, view: {} })
      : await encodeRunLink(
          { scenario: await discloseScenario(scenario, 'students'), position, fingerprint, branch: null, view: {} },
          deflateCompression,
        );
  return url + (await appendLinkScreen(hash, stop.tie === undefined ? {} : { tie: stop.tie }, deflateCompression));
}
