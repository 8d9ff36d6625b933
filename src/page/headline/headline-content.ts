import { detectStallAt } from '#analysis/preconditions/stall.ts';
import type { QuestionGuess, RunStop } from '#analysis/questions/answer.ts';
import { isGuessCorrect } from '#analysis/questions/guess.ts';
import { lazyModule } from '#base/lazy-module.ts';
import { formatWholeMs, US_PER_SECOND } from '#base/time.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { TraceEvent, World } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { formatNotRaftWarning, listNotRaftReasons } from '#picture/not-raft.ts';
import { isClaimChoice, isSmallProtocol, type StopJson } from '#scenario/types.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer, TextContext } from '#texts/types.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { startsUserAction } from '#timeline/steering.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import type { TimelineStep } from '../hooks/displayed-step.ts';
import { getLayout } from '../layout/use-layout.ts';
import { FIRST_MOMENT_US } from '../scene/first-run.ts';
import { computeHomeworkScore, type HomeworkScore } from '../scene/homework-score.ts';
import { isEventRequested, isNarrated, isStepping, narrator } from '../scene/narration.ts';
import type { FactText } from '../scene/narrator.ts';
import { isAtSceneEnd } from '../scene/presenting.ts';
import {
  computeCorrectAnswer,
  type DisplayedQuestion,
  getDisplayedQuestion,
  REVEALED_WITHOUT_GUESS,
} from '../scene/quiz.ts';
import { findOriginalSceneBranch, findReceivedOriginal, getCurrentRun, getRunRules } from '../store/current-run.ts';
import { getFeatures } from '../store/feature.ts';
import { findLatestViolation, getWorldAtCursor } from '../store/hooks.ts';
import { isPictureMoving } from '../store/playback/drawn-moment.ts';
import { getFixedSpeed } from '../store/playback/playback-speed.ts';
import { findVisibleStep } from '../store/playback/stepping.ts';
import { countGradedQuestions } from '../store/scene/homework-stops.ts';
import {
  getRunningLineStop,
  getRunStops,
  getStopAtCursor,
  getStopFinder,
  sceneHasQuestions,
} from '../store/scene/scene-stops.ts';
import { currentTimeline, isPresentationMode } from '../store/selectors.ts';
import type { PageTextContext } from '../store/texts.ts';
import type { AppState, AppStore } from '../store/types.ts';
import { describeSituation, type Offer } from './situation.ts';

/** The module that describes a what-if's outcome. It is lazy because only a presented what-if ends on its outcome. */
export const outcomeNarrator = lazyModule(() => import('./what-if-outcome.ts'));

/** Returns the scene's feedback on a wrong guess, and names the broken rule under which the guess would be correct. */
export function listWrongGuessFeedback(
  { texts, localize }: PageTextContext,
  { choices = [], tap }: StopJson,
  guessed: QuestionGuess,
): string[] {
  const choice = typeof guessed === 'number' ? choices[guessed] : undefined;
  const given = String(typeof guessed === 'number' ? guessed : guessed.map(formatAddress));
  const claim = choice !== undefined && isClaimChoice(choice) ? choice : undefined;
  const reply = claim?.reply ?? tap?.replies?.find(({ to }) => String(to) === given)?.says;

  const feedback: string[] = [];
  if (reply !== undefined) feedback.push(localize(reply));
  if (claim?.mistake !== undefined) feedback.push(texts.quiz.mistake(texts.brokenRules[claim.mistake]));
  return feedback;
}

/** The headline's content: one large main text, with optional smaller texts above and below it. */
export interface HeadlineContent {
  readonly kind:
    | 'broken'
    | 'question'
    | 'answer'
    | 'whatIf'
    | 'opening'
    | 'result'
    | 'stop'
    | 'row'
    | 'event'
    | 'state';
  /** Whether the user's answer was right. Absent if the answer was revealed without a guess. */
  readonly verdict?: 'right' | 'wrong';
  /** A short label displayed before the `above` text. */
  readonly tag?: string;
  readonly above?: string;
  readonly main: string;
  readonly below?: string;
  /** Whether `below` gives way to a main text that needs its line. */
  readonly isBelowOptional?: boolean;
  /** A move that is offered after the texts. */
  readonly offer?: Offer;
}

/** Builds the headline and lets features modify it. `paced` is a throttled step that changes slowly enough to read. */
export function buildHeadline(state: AppStore, context: PageTextContext, paced: TimelineStep): HeadlineContent {
  return getFeatures().reduce(
    (content, { headline }) => replaceTexts(content, headline?.(state, content)),
    buildBaseHeadline(state, context, paced),
  );
}

/** Replaces the headline's texts, and drops its offer, which belongs to the old ones. */
function replaceTexts(content: HeadlineContent, changes: Partial<HeadlineContent> | null | undefined): HeadlineContent {
  const { offer: _, isBelowOptional: __, ...rest } = content;
  return changes === undefined || changes === null ? content : { ...rest, ...changes };
}

function buildBaseHeadline(state: AppStore, context: PageTextContext, paced: TimelineStep): HeadlineContent {
  const stop = getRunRules(state).headline === 'stop' ? describeScene(state, context) : null;
  const content = stop ?? describeRun(state, context, paced);
  const broken = findLatestViolation(state);
  return withOutcome(broken === null ? content : withViolation(content, broken, state, context), state, context);
}

function withViolation(
  content: HeadlineContent,
  broken: Violation,
  state: AppStore,
  context: PageTextContext,
): HeadlineContent {
  const { narration, invariants, betweenSentences } = context.texts;
  const { title } = invariants[broken.invariant];
  // A script shows no times.
  const isScripted = findScriptLine(currentTimeline(state).spec, broken.step) !== null;
  const later = isScripted ? narration.brokenNow(title) : narration.brokenAt(title, formatWholeMs(broken.atUs));
  const rule = broken.step === 0 ? narration.atStart(title) : later;
  // A scene may violate an invariant on purpose and then ask about it. The invariant status still shows the violation.
  if (['question', 'answer', 'opening', 'result'].includes(content.kind)) return content;
  // A line of a script has several events, and its stop comes after the last.
  const line = getStopAtCursor(state)?.line;
  const isNow = broken.step === state.cursor.step || line === findScriptLine(currentTimeline(state).spec, broken.step);
  // A later stop has something of its own to say, so the violation steps back, and does not return after it.
  if (content.kind === 'stop' && !isNow) return { ...content, above: content.above ?? rule };
  if (!isNow && hasSceneMovedOn(state, broken)) return content;
  if (!isNow && hasRunMovedOn(state, context, broken)) {
    // A what-if's line above is taken by its changes, and a projector would cut off whatever follows them.
    if (content.kind === 'whatIf')
      return {
        ...content,
        below: [content.below, rule].filter(Boolean).join(betweenSentences),
        isBelowOptional: false,
      };
    return { ...content, above: [content.above, rule].filter(Boolean).join(betweenSentences) };
  }

  const main = narrator.peek()?.describeViolationDetails(broken, context.name, context.texts) ?? title;
  // A what-if goes on naming the change that has led to this.
  const cause = content.kind === 'whatIf' ? describeUserChanges(state, context) : null;
  // The debugger's card tells what a script's line does, and a phone's banner has no room for both.
  const isToldByCard = (line !== undefined || getRunningLineStop(state) !== null) && getLayout(state).hasEventCard;
  if (isNow && (content.kind !== 'stop' || isToldByCard)) return { ...cause, kind: 'broken', main, below: rule };
  // The stop's text or the current event goes below the violation, to keep the chronological order.
  return { ...cause, kind: 'broken', main, below: rule + betweenSentences + content.main };
}

/**
 * Whether a violation has stopped being the headline. It stays until the story has something later to tell, and for an
 * election timeout at most.
 */
function hasRunMovedOn(state: AppState, { texts, name }: PageTextContext, { atUs }: Violation): boolean {
  const timeline = currentTimeline(state);
  const { step } = state.cursor;
  if (timeline.index.atUs(step) - atUs > timeline.spec.electionTimeout.highUs) return true;

  const laterFact =
    isNarrated(state) && narrator.peek()?.describeCurrentFact({ timeline, step }, texts, name, atUs, isStepping(state));
  return Boolean(laterFact);
}

/** Returns whether the cursor has reached a stop that comes after the violation. */
export function hasSceneMovedOn(state: AppState, { step }: Violation): boolean {
  return getStopFinder(state)
    .all()
    .some((stop) => stop.step > step && compareCursors(stop, state.cursor) <= 0);
}

/** Returns the scene's narration for the current position, or null if it has none. */
function describeScene(state: AppStore, context: PageTextContext): HeadlineContent | null {
  const { localize } = context;
  const { cursor, playing } = state;
  const question = getDisplayedQuestion(state);
  const stopJson = getStopAtCursor(state);
  if (question !== null) return describeQuestion(state, context, question);
  if (stopJson?.isResult === true) return describeHomeworkResult(computeHomeworkScore(state), context.texts);
  if (stopJson !== null) return describeStop(stopJson, context);
  if (!playing && cursor.step === 0 && cursor.atUs === 0)
    return withBrokenRules(describeOpening(state, context), state, context);

  const runningLine = getRunningLineStop(state);
  return runningLine === null ? null : { kind: 'stop', main: localize(runningLine.text) };
}

function describeStop(
  { text, question, outcome = '', isAttempt }: RunStop,
  { localize, texts }: PageTextContext,
): HeadlineContent {
  // A question that is skipped may have no other text.
  const content: HeadlineContent = { kind: 'stop', main: localize(text) || localize(question ?? '') };
  if (isAttempt === true) return { ...content, tag: texts.scenePlayback.attempt, below: outcome };
  return outcome === '' ? content : { ...content, below: outcome };
}

export function describeHomeworkResult(score: HomeworkScore, { quiz, betweenSentences }: Texts): HeadlineContent {
  const { homework } = quiz;
  const count = Object.values(score).flat().length;
  const others = (['corrected', 'wrong', 'skipped'] as const).filter((outcome) => score[outcome].length > 0);
  const below = others.map((outcome) => homework[outcome](score[outcome])).join(betweenSentences);
  return { kind: 'result', tag: homework.result, main: homework.score(score.right.length, count), below };
}

/**
 * Adds the warning that the run is not Raft to its opening. The scenes of the library get none: they introduce their
 * broken rules themselves, sometimes only after a question.
 */
function withBrokenRules(opening: HeadlineContent, state: AppStore, { texts }: PageTextContext): HeadlineContent {
  if (state.source.kind === 'scene') return opening;
  const notRaft = listNotRaftReasons(state.scenario, currentTimeline(state), 0, texts, true);
  if (notRaft.length === 0) return opening;

  const sentences = [opening.below, formatNotRaftWarning({ notRaft, texts })];
  return { ...opening, below: sentences.filter(Boolean).join(texts.betweenSentences) };
}

/** Returns a scene's opening headline: the question that its summary begins with, if it has one. */
function describeOpening(state: AppStore, { localize, texts, name }: PageTextContext): HeadlineContent {
  const { title = texts.topbar.untitled, about = '' } = state.scenario;
  const [, question, summary = ''] = /^([^.。?？]+[?？])?\s*(.*)$/s.exec(localize(about)) ?? [];

  // Presentation mode has no title bar, and the scene's summary could give away the speaker's questions.
  if (isPresentationMode(state))
    return {
      kind: 'opening',
      ...(question !== undefined && { above: localize(title) }),
      main: question ?? localize(title),
    };

  const stops = getRunStops(state);
  if (stops.at(-1)?.isResult === true) {
    const { follow, task } = texts.quiz.homework;
    return { kind: 'opening', main: title, below: follow + texts.betweenSentences + task(countGradedQuestions(stops)) };
  }

  // A script has no summary, so its title has to say what it is about.
  if (state.scenario.script !== undefined && state.scenario.title !== undefined)
    return { kind: 'opening', main: title };

  const main = question ?? describeStep({ timeline: currentTimeline(state), step: 0 }, texts, name);
  if (summary === '') return { kind: 'opening', main };
  // Only the summary's first sentence describes the setup. The rest would give away the answers.
  const [situation = ''] = summary.split(/(?<=\. |。)/);
  return {
    kind: 'opening',
    main,
    tag: texts.scenePlayback.ahead,
    above: sceneHasQuestions(state) ? situation : summary,
  };
}

function describeQuestion(
  state: AppState,
  { localize, texts }: PageTextContext,
  { stopIndex, json, stage }: DisplayedQuestion,
): HeadlineContent {
  const question = localize(json.question ?? '');
  if (stage === 'asked') return { kind: 'question', above: localize(json.text), main: question };
  if (stage === 'running') {
    const onTheWay = getStopAtCursor(state);
    return onTheWay === null || onTheWay === json
      ? { kind: 'question', main: question }
      : { kind: 'stop', above: question, main: localize(onTheWay.text) };
  }

  const guessed = state.guesses[stopIndex] ?? REVEALED_WITHOUT_GUESS;
  const answer = guessed === REVEALED_WITHOUT_GUESS ? null : computeCorrectAnswer(state, stopIndex);
  const verdict = answer !== null && isGuessCorrect(answer, guessed) ? 'right' : 'wrong';
  const judged = answer === null ? {} : ({ verdict, tag: texts.quiz[verdict] } as const);
  if (json.because === undefined) return { kind: 'answer', ...judged, main: question };
  return { kind: 'answer', ...judged, above: question, main: localize(json.because) };
}

/** Builds a headline from the run itself, for positions without a scene's text. */
function describeRun(state: AppStore, context: PageTextContext, paced: TimelineStep): HeadlineContent {
  const { texts, name } = context;
  const { playing, scenario } = state;
  const timeline = currentTimeline(state);
  const here = { timeline, step: state.cursor.step };
  if (timeline.isFull && here.step === timeline.steps)
    return { kind: 'stop', main: timeline.isFlooded ? texts.narration.flooded : texts.narration.full };

  const whatIf = describeUserChanges(state, context);
  // The automatic pace leaves time to read. At a fixed speed, the text follows the picture at intervals.
  const moment = playing && (getFixedSpeed(state) !== null || isSmallProtocol(scenario)) ? paced : here;
  const event = (): string => describeStep(moment, texts, name);
  if (isSmallProtocol(scenario)) return { kind: 'event', ...whatIf, main: event() };

  // A recorded run is read event by event. It has no information on cut links, so its leader may or may not commit.
  const { headline } = getRunRules(state);
  const isRecorded = headline === 'event';
  // A scene may be about to ask whether the leader can commit.
  if (isRecorded || (headline === 'stop' && !isAtSceneEnd(state))) {
    const above = sceneHasQuestions(state) ? '' : describeStall(here, context);
    return isEventRequested(state) || (isRecorded && !playing)
      ? { kind: 'event', above, main: event() }
      : { kind: 'state', above, main: describeRoles(getWorldAtCursor(state), context) };
  }
  return { ...describeFreePlay(state, context, moment), ...whatIf };
}

/** Tells the story's current fact or the event that the user has stepped to, and the situation that it has led to. */
function describeFreePlay(state: AppStore, context: PageTextContext, moment: TimelineStep): HeadlineContent {
  const { texts, name } = context;
  const { timeline, step } = moment;
  const { sentence, isRemarkable, explainsLock = false, offer } = describeSituation(moment, context);
  const above = describeStall(moment, context);
  // The actions of a script are not the user's, who wrote lines, and neither are those of a scene.
  const { kind, base } = getCurrentRun(state);
  const isWhatIfOfScene = kind === 'whatIf' && base === 'scene';
  const countUserActions = (actions: typeof timeline.spec.actions): number =>
    actions.filter(({ action }) => startsUserAction(timeline.spec, action)).length;
  const ahead =
    state.playing || state.scenario.script !== undefined || isWhatIfOfScene || getLayout(state).isEnlarged
      ? 0
      : countUserActions(timeline.spec.actions) - countUserActions(timeline.actionsUntil(step));
  const recorded = ahead > 0 ? texts.narration.ahead(ahead) : '';
  const join = (...parts: string[]): string => parts.filter(Boolean).join(texts.betweenSentences);
  // The debugger is about the event at the cursor, also if a link has opened it there.
  const isDebugged = !state.playing && getLayout(state).isDebugging;
  if (step === 0 || isEventRequested(state) || isDebugged) {
    const below = join(isRemarkable && step > 0 ? sentence : '', recorded);
    const shown = { timeline, step: timeline === currentTimeline(state) ? findVisibleStep(state, step, -1) : step };
    return { kind: 'event', above, main: describeStep(shown, texts, name), below };
  }
  const fact = describeFact(state, context, moment);
  // The first visit has its invitations, and a scene's what-if its suggested repairs.
  const hasOwnOffers = state.firstVisit || (offer !== 'send' && findOriginalSceneBranch(state) !== null);
  const common = { above, ...(offer !== undefined && !hasOwnOffers && { offer }) };
  if (fact === null) return { kind: 'state', ...common, main: sentence, below: recorded };

  // Why a new leader waits for an entry of its own term is too hard for a first visit.
  const isTooHard = state.firstVisit && offer === 'send';
  const isNews = isRemarkable && !isTooHard;
  // Below a commit, a later entry that its leader does not know to be committed would read as a contradiction.
  const isLockNews = explainsLock && fact.kind !== 'commits';
  const below = chooseLineBelow(fact, isTooHard ? '' : sentence, isNews || isLockNews);
  return { kind: 'row', ...common, main: fact.main, below: join(below, recorded), isBelowOptional: !isNews };
}

/**
 * Chooses the line below a fact. That is its reason, unless it has none, or only the usual one while the situation is
 * news.
 */
function chooseLineBelow(
  { kind, reason, isReasonUsual = false }: FactText,
  situation: string,
  isNews: boolean,
): string {
  // The ordinary situation is then that the leader copies its entries, which the fact has just said.
  if (kind === 'stores' && !isNews) return reason ?? '';
  // The situation would only repeat that the leader cannot commit an older entry.
  if (kind === 'withholdsCommit') return reason ?? '';
  return reason === undefined || (isReasonUsual && isNews) ? situation : reason;
}

/** Null if there is no current fact, or none is told. */
function describeFact(state: AppState, { texts, name }: PageTextContext, moment: TimelineStep): FactText | null {
  if (!isNarrated(state)) return null;
  // The first screen shows before the story has loaded, and must not change when it has.
  const sinceUs = state.firstVisit && state.cursor.atUs >= FIRST_MOMENT_US ? FIRST_MOMENT_US - 1 : -1;
  return narrator.peek()?.describeCurrentFact(moment, texts, name, sinceUs, isStepping(state)) ?? null;
}

/** Names what the user has changed in a scene or a presented script. Null if that is unmodified. */
function describeUserChanges(state: AppState, context: PageTextContext): Omit<HeadlineContent, 'main'> | null {
  const isPresented = getRunRules(state).arrows === 'whatIfRows';
  const original = isPresented ? getCurrentRun(state).original : findOriginalSceneBranch(state);
  if (original === null || findReceivedOriginal(state) !== null) return null;

  const line = narrator.peek()?.describeWhatIf(state, original, context);
  return { kind: 'whatIf', tag: context.texts.scenePlayback.whatIf, ...line };
}

/** At the last moment of a presented what-if, says what it has come to. */
function withOutcome(content: HeadlineContent, state: AppState, context: PageTextContext): HeadlineContent {
  const isAtRest = !isPictureMoving(state) && !isEventRequested(state);
  const isPresented = getRunRules(state).arrows === 'whatIfRows';
  const outcome = isAtRest && isPresented ? outcomeNarrator.peek()?.describeWhatIfOutcome(state, context) : null;
  if (outcome === null || outcome === undefined) return content;

  const [main = '', ...rest] = outcome.sharesMoment ? [content.main, ...outcome.sentences] : outcome.sentences;
  return {
    kind: 'state',
    ...describeUserChanges(state, context),
    main,
    below: rest.join(context.texts.betweenSentences),
  };
}

function describeRoles({ hosts }: World, { texts, name }: TextContext): string {
  const servers = hosts
    .filter(isServerHost)
    .filter(({ up }) => up)
    .map(({ state }) => state.raft);
  const leaders = servers.filter(({ role }) => role === 'leader');
  const candidates = servers.filter(({ role }) => role === 'candidate').map(({ id }) => name(id));

  const sentences = leaders.map(({ id, currentTerm }) => texts.narration.leads(name(id), currentTerm));
  if (leaders.length === 0) sentences.push(texts.leadership.none);
  if (candidates.length > 0) sentences.push(texts.narration.candidates(candidates));
  return sentences.join(texts.betweenSentences);
}

/** Describes a long wait for a leader or for a client's response. Empty if there is none. */
function describeStall({ timeline, step }: TimelineStep, { texts, name }: PageTextContext): string {
  const found = detectStallAt(timeline, step);
  if (found === null) return '';
  const { answer, leader } = texts.narration.standstill;
  const seconds = ((timeline.index.atUs(step) - found.sinceUs) / US_PER_SECOND).toFixed(1);
  return found.question.kind === 'answer' ? answer(name(found.question.client), seconds) : leader(seconds);
}

/** Describes a step's event in one sentence. For step 0, describes the initial state. */
export function describeStep(
  { timeline, step }: TimelineStep,
  texts: Texts,
  name: HostNamer,
  event: TraceEvent | null = pickPrincipalEvent(timeline.eventsOf(step)),
): string {
  if (step > 0) {
    if (event === null) return '';
    const sentence = narrator.peek()?.describeRunEvent(timeline, event, texts, name);
    return sentence ?? describeRoles(timeline.worldAt(step), { texts, name });
  }

  if (isSmallProtocol(timeline.spec)) return texts.protocols.start;
  const [aboutCode] = narrator.peek()?.describeCodeAtStart({ timeline, texts, name }) ?? [];
  if (aboutCode !== undefined) return aboutCode;

  const areFollowers = timeline
    .worldAt(0)
    .hosts.every(({ state, up }) => state.kind !== 'server' || (up && state.raft.role === 'follower'));
  if (areFollowers) return texts.narration.start;
  return texts.narration.startExplicit + texts.betweenSentences + describeRoles(timeline.worldAt(0), { texts, name });
}
