import { US_PER_SECOND } from '../../base/time.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import type { TraceEvent, World } from '../../engine/cluster/types.ts';
import type { Violation } from '../../engine/safety/invariants.ts';
import { type CorrectAnswer, isGuessCorrect, type QuestionGuess } from '../../run/questions/answer.ts';
import { getChoiceText, isClaimChoice, type StopJson } from '../../run/scenario/types.ts';
import { getGuaranteeCaveatsAt } from '../../run/why-not/deviations.ts';
import { detectStallAt, getLeadershipStatus } from '../../run/why-not/stall.ts';
import type { Messages } from '../../texts/index.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import type { HostNamer } from '../../texts/types.ts';
import type { PacedStep } from '../shared/paced.ts';
import { currentBeat, hasQuestions } from '../state/beats.ts';
import { planOf } from '../state/branching.ts';
import { worldOf } from '../state/hooks.ts';
import { rightAnswer, SHOWN, type ShownQuestion, shownQuestion } from '../state/quiz.ts';
import { currentTimeline, isInRoom } from '../state/store.ts';
import { useNames, useSay, useText } from '../state/text.ts';
import { tools } from '../state/tool.ts';
import type { AppState, AppStore } from '../state/types.ts';

/** The page's words, the scene's, and what servers are called. */
export interface Words {
  readonly text: Messages;
  readonly say: ReturnType<typeof useSay>;
  readonly name: HostNamer;
}

export function useWords(): Words {
  return { text: useText(), say: useSay(), name: useNames() };
}

/** A guess, in words. */
export function guessText(
  { text: { quiz, common }, say, name }: Words,
  json: StopJson,
  guessed: QuestionGuess,
): string {
  if (typeof guessed !== 'number')
    return guessed.length === 0 ? quiz.noServer : guessed.map(name).join(common.signs.name);
  const choice = json.choices?.[guessed];
  return choice === undefined ? quiz.index(guessed) : say(getChoiceText(choice));
}

/** What is right, as if somebody had guessed it; null where the run does not decide. */
export function rightGuess(answer: CorrectAnswer | null): QuestionGuess | null {
  if (answer === null) return null;
  if (answer.kind === 'choice') return answer.right;
  return answer.kind === 'index' ? answer.index : answer.servers;
}

/** What the scene replies to a wrong guess, and the broken rule with which it would be right. */
export function repliesTo({ text, say }: Words, { choices = [], tap }: StopJson, guessed: QuestionGuess): string[] {
  const choice = typeof guessed === 'number' ? choices[guessed] : undefined;
  const given = String(typeof guessed === 'number' ? guessed : guessed.map(formatAddress));
  const claim = choice !== undefined && isClaimChoice(choice) ? choice : undefined;
  const reply = claim?.reply ?? tap?.replies?.find(({ to }) => String(to) === given)?.says;
  return [
    ...(reply === undefined ? [] : [say(reply)]),
    ...(claim?.mistake === undefined ? [] : [text.quiz.mistake(text.brokenRules[claim.mistake])]),
  ];
}

/** What the page says about the moment on show: one large text, and smaller ones above and below it. */
export interface Said {
  readonly kind: 'broken' | 'question' | 'answer' | 'whatIf' | 'opening' | 'stop' | 'event' | 'state';
  /** A word or two before the text above. */
  readonly tag?: string;
  readonly above?: string;
  readonly main: string;
  readonly below?: string;
}

/**
 * The headline. The text of a stop is true only at its stop, and single events pass too fast to be read. So while the run
 * plays, the headline says who leads. `paced` is the event to tell where there are no leaders to speak of.
 */
export function headlineOf(state: AppStore, words: Words, paced: PacedStep): Said {
  return tools().reduce(
    (said, { headline }) => Object.assign(said, headline?.(state, said)),
    ownHeadline(state, words, paced),
  );
}

function ownHeadline(state: AppStore, words: Words, paced: PacedStep): Said {
  const said = storyOf(state, words) ?? runOf(state, words, paced);
  const broken = lastBroken(state);
  if (broken === null) return said;
  const { narration, invariants, findingOf } = words.text;
  const { title } = invariants[broken.invariant];
  const main = broken.step === 0 ? narration.atStart(title) : narration.brokenAt(title, broken.step);
  // A scene that breaks a rule on purpose may go on to ask about it. The row of the panels still says what is broken.
  if (said.kind === 'question' || said.kind === 'answer' || said.kind === 'opening') return said;
  if (said.kind === 'stop') return { kind: 'broken', main, below: said.main };
  return { kind: 'broken', above: said.main, main, below: findingOf(broken, words.name) };
}

/** The safety rule that was broken last, up to the moment on show. */
export function lastBroken(state: AppState): Violation | null {
  return currentTimeline(state).violations.findLast(({ step }) => step <= state.cursor.step) ?? null;
}

/** What a scene has planned to say here. */
function storyOf(state: AppStore, words: Words): Said | null {
  const { say, text } = words;
  const { scenario, cursor, playing } = state;
  const question = shownQuestion(state);
  const beat = currentBeat(state);
  if (question !== null) return aboutQuestion(state, words, question);
  if (beat !== null) return { kind: 'stop', main: say(beat.text) };
  if (scenario.beats === undefined || playing || cursor.step > 0 || cursor.atUs > 0) return null;
  const { title = text.topbar.untitled, about } = scenario;
  // A room has no bar with the title, and the summary of a scene may tell what its speaker wants to ask.
  if (isInRoom(state)) return { kind: 'opening', main: say(title) };
  const main = sentenceOf({ timeline: currentTimeline(state), step: 0 }, text, words.name);
  if (about === undefined) return { kind: 'opening', main };
  // A summary begins with the situation. What follows would answer the questions.
  const [situation = ''] = say(about).split(/(?<=\. |。)/);
  const asks = scenario.beats.some((one) => one.question !== undefined);
  return { kind: 'opening', main, tag: text.beat.ahead, above: asks ? situation : say(about) };
}

function aboutQuestion(state: AppState, { say, text }: Words, { beat, json, stage }: ShownQuestion): Said {
  const question = say(json.question ?? '');
  if (stage === 'asked') return { kind: 'question', above: say(json.text), main: question };
  if (stage === 'running') {
    const onTheWay = currentBeat(state);
    return onTheWay === null || onTheWay === json
      ? { kind: 'question', main: question }
      : { kind: 'stop', above: question, main: say(onTheWay.text) };
  }
  const guessed = state.guesses[beat] ?? SHOWN;
  const answer = guessed === SHOWN ? null : rightAnswer(state, beat);
  const tag = answer === null ? '' : text.quiz[isGuessCorrect(answer, guessed) ? 'right' : 'wrong'];
  if (json.because === undefined) return { kind: 'answer', tag, main: question };
  return { kind: 'answer', tag, above: question, main: say(json.because) };
}

/** A recorded run does not tell which connections are cut, so nobody knows whether its leader can commit. */
function isRecord(state: AppState): boolean {
  return currentTimeline(state).spec.recorded !== undefined && planOf(state) === null;
}

/** What the run itself shows. */
function runOf(state: AppStore, words: Words, paced: PacedStep): Said {
  const { text, name } = words;
  const { playing, scenario } = state;
  const timeline = currentTimeline(state);
  const { step } = state.cursor;
  if (timeline.isFull && step === timeline.steps) return { kind: 'stop', main: text.narration.full };
  const whatIf = whatIfOf(state, words);
  const event = (): string => sentenceOf(playing ? paced : { timeline, step }, text, name);
  if (scenario.lesson !== undefined) return { kind: 'event', ...whatIf, main: event() };
  // Whether a leader can commit may be what the scene is about to ask.
  if (scenario.beats !== undefined || isRecord(state)) {
    const above = hasQuestions(state) ? '' : waitingAt({ timeline, step }, words);
    return playing
      ? { kind: 'state', above, main: rolesIn(worldOf(state), words) }
      : { kind: 'event', above, main: event() };
  }
  const leadership = getLeadershipStatus(timeline.spec, worldOf(state));
  const truth = text.leadershipText(leadership, name);
  if (whatIf !== null) {
    const isOwnDeed = timeline.appliedActions.some((deed) => deed.step === step);
    return { ...whatIf, main: truth, below: playing || isOwnDeed ? '' : event() };
  }
  const waiting = waitingAt({ timeline, step }, words);
  if (playing) return { kind: 'state', above: waiting, main: truth };
  const ahead = timeline.spec.actions.length - timeline.actionsUntil(step).length;
  const isInTrouble = leadership.cause !== null || leadership.leaders.some(({ state }) => state !== 'followed');
  const above = `${waiting} ${isInTrouble && step > 0 ? truth : ''}`.trim();
  return { kind: 'event', above, main: event(), below: ahead > 0 ? text.narration.ahead(ahead) : '' };
}

/** Of a long row of changes only the last ones are named. */
const NAMED_CHANGES = 3;

/** What a person has changed in a scene up to the moment on show. Null in the scene itself. */
function whatIfOf(state: AppState, { text, name }: Words): Omit<Said, 'main'> | null {
  const plan = planOf(state);
  if (plan === null) return null;
  const timeline = currentTimeline(state);
  const own = timeline.appliedActions.filter(({ step }) => step > plan.cursor.step && step <= state.cursor.step);
  const named = own.slice(-NAMED_CHANGES).map(({ action, step }) => {
    const facts = 'message' in action ? timeline.eventsOf(step).map(({ fact }) => fact) : [];
    return text.actionText(action, name, facts.find((fact) => 'envelope' in fact)?.envelope.message);
  });
  return {
    kind: 'whatIf',
    tag: text.beat.whatIf,
    above: own.length === 0 ? '' : text.beat.changes([...new Set(named)]),
  };
}

function rolesIn({ hosts }: World, { text, name }: Omit<Words, 'say'>): string {
  const servers = hosts.flatMap(({ state, up }) => (up && state.kind === 'server' ? [state.raft] : []));
  const leaders = servers.filter(({ role }) => role === 'leader');
  const candidates = servers.filter(({ role }) => role === 'candidate').map(({ id }) => name(id));
  return [
    ...(leaders.length === 0 ? [text.whyNotTexts.notHappened.anyLeader] : []),
    ...leaders.map(({ id, currentTerm }) => text.narration.leads(name(id), currentTerm)),
    ...(candidates.length === 0 ? [] : [text.narration.candidates(candidates)]),
  ].join(text.betweenSentences);
}

/** That the cluster or a client has waited for long; empty if nobody has. */
function waitingAt({ timeline, step }: PacedStep, { text, name }: Words): string {
  const found = detectStallAt(timeline, step);
  if (found === null) return '';
  const { answer, leader } = text.narration.standstill;
  const seconds = ((timeline.index.atUs(step) - found.sinceUs) / US_PER_SECOND).toFixed(1);
  return found.question.kind === 'answer' ? answer(name(found.question.client), seconds) : leader(seconds);
}

/** An event, in one sentence. */
export function sentenceOf(
  { timeline, step }: PacedStep,
  text: Messages,
  name: HostNamer,
  event: TraceEvent | null = pickPrincipalEvent(timeline.eventsOf(step)),
): string {
  if (step > 0)
    return event === null ? '' : text.describe(event, name, getGuaranteeCaveatsAt(timeline, event)).sentence;
  if (timeline.spec.lesson !== undefined) return text.lessons.start;
  const areFollowers = timeline
    .worldAt(0)
    .hosts.every(({ state, up }) => state.kind !== 'server' || (up && state.raft.role === 'follower'));
  if (areFollowers) return text.narration.start;
  return text.narration.startExplicit + text.betweenSentences + rolesIn(timeline.worldAt(0), { text, name });
}
