import { stateHash } from '../../engine/cluster/encode.ts';
import { isServerHost } from '../../engine/cluster/hosts.ts';
import type { CorrectAnswer, QuizAnswerKey, QuizItem } from '../../run/questions/answer.ts';
import { appendLinkScreen, encodeRunLink } from '../../run/scenario/link.ts';
import { formatSceneLink } from '../../run/scenario/scene-link.ts';
import { getChoiceText } from '../../run/scenario/types.ts';
import { withoutNotes } from '../../run/script/writing/student-copy.ts';
import { deflateCompression } from '../../scheduler/compression.ts';
import { formatGuess, toCorrectGuess } from '../../texts/describe/guess.ts';
import { getPageBaseUrl } from '../controls/page-url.ts';
import { computeCorrectAnswer, withUnmodifiedScene } from '../scene/quiz.ts';
import { loadScriptStops } from '../script/open.ts';
import { findRevealByIndex, findStopByIndex, getRunStops, getStopFinder } from '../store/scene-stops.ts';
import { currentTimeline } from '../store/store.ts';
import type { TextContext } from '../store/text.ts';
import type { AppState } from '../store/types.ts';

interface SceneQuestion extends QuizItem {
  readonly stopIndex: number;
}

/** Returns all questions of the current scene with their answers, simulating the unmodified scene up to each reveal. */
export async function buildQuizItems(state: AppState, texts: TextContext): Promise<readonly SceneQuestion[]> {
  await loadScriptStops(state.scenario);
  const scene = withUnmodifiedScene(state);
  const questions = getRunStops(scene).flatMap((json, stopIndex) =>
    json.question === undefined ? [] : [{ json, stopIndex, question: texts.localize(json.question) }],
  );

  return Promise.all(
    questions.map(async ({ json, stopIndex, question }): Promise<SceneQuestion> => {
      const answer = computeCorrectAnswer(scene, stopIndex);
      const right = toCorrectGuess(answer);
      return {
        stopIndex,
        text: texts.localize(json.text),
        question,
        choices: (json.choices ?? []).map((choice) => texts.localize(getChoiceText(choice))),
        key: buildAnswerKey(answer, scene, stopIndex, texts),
        right: right === null ? null : formatGuess(texts, json, right),
        because: json.because === undefined ? '' : texts.localize(json.because),
        link: await buildQuestionLink(scene, stopIndex),
      };
    }),
  );
}

function buildAnswerKey(
  answer: CorrectAnswer | null,
  scene: AppState,
  stopIndex: number,
  { name, text }: TextContext,
): QuizAnswerKey | null {
  if (answer === null) return null;
  if (answer.kind === 'choice') return answer.right === null ? null : { kind: 'choice', right: answer.right };
  if (answer.kind === 'index') return answer;
  const { hosts } = currentTimeline(scene).worldAt(findRevealByIndex(scene, stopIndex)?.step ?? 0);
  const servers = hosts.filter(isServerHost);
  const options = servers.map(({ address }) => ({ name: name(address), isRight: answer.servers.includes(address) }));
  return { kind: 'servers', options: [...options, { name: text.quiz.noServer, isRight: answer.servers.length === 0 }] };
}

/** Returns a link to the moment of a question. Empty for a page opened from a file, which others cannot reach. */
async function buildQuestionLink(scene: AppState, stopIndex: number): Promise<string> {
  const { scenario, source } = scene;
  const stop = findStopByIndex(getStopFinder(scene), stopIndex);
  const { url, isPublic } = getPageBaseUrl();
  if (!isPublic || stop === null) return '';
  const timeline = currentTimeline(scene);
  const position = { step: stop.step, offsetUs: stop.atUs - timeline.index.atUs(stop.step) };
  if (source.kind === 'scene')
    return url + formatSceneLink({ scene: source.id, variant: source.variant, position, view: {} });
  const fingerprint = stateHash(timeline.worldAt(stop.step));
  const link = { scenario: withoutNotes(scenario), position, fingerprint, branch: null, view: {} };
  const hash = await encodeRunLink(link, deflateCompression);
  return url + (await appendLinkScreen(hash, stop.tie === undefined ? {} : { tie: stop.tie }, deflateCompression));
}
