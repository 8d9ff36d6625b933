import { stateHash } from '../../engine/cluster/encode.ts';
import type { CorrectAnswer, QuizAnswerKey, QuizItem } from '../../run/questions/answer.ts';
import { encodeRunLink } from '../../run/scenario/link.ts';
import { formatSceneLink } from '../../run/scenario/scene-link.ts';
import { getChoiceText } from '../../run/scenario/types.ts';
import { guessText, rightGuess, type Words } from '../headline/said.ts';
import { pageAddress } from '../shared/page-address.ts';
import { beatsOf, revealsOf, stopOf } from '../state/beats.ts';
import { compression } from '../state/compression.ts';
import { rightAnswer, sceneAlone } from '../state/quiz.ts';
import { currentTimeline } from '../state/store.ts';
import type { AppState } from '../state/types.ts';

interface SceneQuestion extends QuizItem {
  readonly beat: number;
}

/** All questions of the scene on show, with what its own run says; each is played to where it is decided. */
export function quizItems(state: AppState, words: Words): Promise<readonly SceneQuestion[]> {
  const scene = sceneAlone(state);
  const asking = (scene.scenario.beats ?? []).flatMap((json, beat) =>
    json.question === undefined ? [] : [{ json, beat, question: words.say(json.question) }],
  );
  return Promise.all(
    asking.map(async ({ json, beat, question }): Promise<SceneQuestion> => {
      const answer = rightAnswer(scene, beat);
      const right = rightGuess(answer);
      return {
        beat,
        text: words.say(json.text),
        question,
        choices: (json.choices ?? []).map((choice) => words.say(getChoiceText(choice))),
        key: keyOf(answer, scene, beat, words),
        right: right === null ? null : guessText(words, json, right),
        because: json.because === undefined ? '' : words.say(json.because),
        link: await linkTo(scene, beat),
      };
    }),
  );
}

function keyOf(
  answer: CorrectAnswer | null,
  scene: AppState,
  beat: number,
  { name, text }: Words,
): QuizAnswerKey | null {
  if (answer === null) return null;
  if (answer.kind === 'choice') return answer.right === null ? null : { kind: 'choice', right: answer.right };
  if (answer.kind === 'index') return answer;
  const { hosts } = currentTimeline(scene).worldAt(stopOf(revealsOf(scene), beat)?.step ?? 0);
  const servers = hosts.filter(({ state }) => state.kind === 'server');
  const options = servers.map(({ address }) => ({ name: name(address), isRight: answer.servers.includes(address) }));
  return { kind: 'servers', options: [...options, { name: text.quiz.noServer, isRight: answer.servers.length === 0 }] };
}

/** The link to the very moment of a question; empty for a page on a disk, which nobody else can open. */
async function linkTo(scene: AppState, beat: number): Promise<string> {
  const { scenario, source } = scene;
  const stop = stopOf(beatsOf(scene), beat);
  const { url, isPublic } = pageAddress();
  if (!isPublic || stop === null) return '';
  const timeline = currentTimeline(scene);
  const position = { step: stop.step, offsetUs: stop.atUs - timeline.index.atUs(stop.step) };
  if (source.kind === 'scene')
    return url + formatSceneLink({ scene: source.id, variant: source.variant, position, view: {} });
  const fingerprint = stateHash(timeline.worldAt(stop.step));
  return url + (await encodeRunLink({ scenario, position, fingerprint, branch: null, view: {} }, compression));
}
