import type { Job } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { isDecideOrder, type World } from '#engine/cluster/types.ts';
import type { Command } from '#raft/command.ts';
import type { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import type { Scenario } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { StoryStep } from '#story/story-step.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type CommandMapper, EntryNamer } from './entry-namer.ts';
import { listInterventions } from './intervention-moves.ts';
import { Detail, type Interventions, type Move } from './moves.ts';
import type { Outline } from './outline.ts';
import { inventsOutcome, listAddedElections, listRunDifferences, type RunDifference } from './run-differences.ts';
import { listFinalStateMoves } from './state-moves.ts';
import { listTermAdoptions, listTermMoves } from './term-moves.ts';
import { omitDefaults } from './tidy.ts';
import { type Opening, openFromStart, playOutline, type RunExcerpt, readExcerpt, transcribe } from './transcribe.ts';

/** What a run depends on that scripts cannot say. */
export type Unwritable =
  /** It is a small protocol, a recording, or a lab whose broken rule is secret. */
  | 'otherKind'
  | 'editedCode'
  | 'tooLong'
  | 'sessions'
  | 'command'
  | 'byHand'
  | 'startingState'
  | 'timing'
  | 'lateMessage';

export interface WrittenRun {
  readonly text: string;
  /** The servers' names in the script. */
  readonly names: readonly string[];
  readonly differences: readonly RunDifference[];
}

/** The longest run that is written as a script. Beyond this, reading it takes more than a few seconds. */
const MAX_STEPS = 50_000;

/**
 * Writes a run up to a step as a script. The script has been played, and ends with the same logs, the same committed
 * entries and the same violated rule. It has the messages that the run's author has delayed or duplicated, and no
 * commit or answer that the run lacks.
 */
export function* writeRun(
  scenario: Scenario,
  timeline: Timeline,
  lastStep: number,
): Job<Result<WrittenRun, Unwritable>> {
  const { spec } = timeline;
  // The text alone would run under plain Raft.
  if (spec.code !== undefined) return fail('editedCode');
  if (spec.script !== undefined && findScriptEnd(spec) === lastStep)
    return ok({ text: spec.script.text, names: [], differences: [] });
  if (!isWritableKind(timeline)) return fail('otherKind');
  if (lastStep > MAX_STEPS) return fail('tooLong');

  const opening = yield* openFromStart(scenario, timeline, lastStep);
  if (opening === null) return fail('startingState');
  const excerpt = yield* readExcerpt(timeline, 1, lastStep);

  const interventions = listInterventions(excerpt, new EntryNamer(excerpt.facts, keepCommand));
  let reason: Unwritable = 'lateMessage';
  let best: Attempt | null = null;

  for (const detail of Object.values(Detail)) {
    const attempt = yield* writeWithAdoptedTerms(excerpt, opening, detail, interventions);
    if (!attempt.ok) {
      if (attempt.error === 'tooLong') {
        reason = 'tooLong';
        break;
      }
      if (attempt.error === 'timing') reason = explainMismatch(excerpt);
      continue;
    }

    if (best === null || isCloser(attempt.value, best)) best = attempt.value;
    if (count(best, OMISSIONS) === 0 && best.addedElections.length === 0) break;
  }

  if (best === null) return fail(reason);
  return ok({ text: withTitle(best.text, scenario), names: opening.names, differences: best.differences });
}

/** A script that may be offered. */
interface Attempt extends Omit<WrittenRun, 'names'> {
  readonly end: World;
  readonly addedElections: readonly Server[];
}

/** The differences that are worth a more detailed script. */
const OMISSIONS: readonly RunDifference['kind'][] = ['missingCommit', 'missingAnswer'];
const FINAL_STATE: readonly RunDifference['kind'][] = ['role', 'termOrder', 'commitIndex'];

function count({ differences }: Attempt, kinds: readonly RunDifference['kind'][]): number {
  const relevant = differences.filter(({ kind }) => kinds.includes(kind));
  return relevant.reduce((sum, { hosts, operations }) => sum + hosts.length + operations.length, 0);
}

/** Adds the messages from which servers learn their terms, for as long as that removes elections that the run lacks. */
function* writeWithAdoptedTerms(
  excerpt: RunExcerpt,
  opening: Opening,
  detail: Detail,
  interventions: Interventions,
): Job<Result<Attempt, Unwritable>> {
  const plain = yield* writeWithFinalState(excerpt, opening, detail, interventions);
  if (!plain.ok) return plain;

  const adoptions = new Set<StoryStep>();
  let best = plain.value;
  while (best.addedElections.length > 0) {
    for (const step of listTermAdoptions(excerpt, best.addedElections)) adoptions.add(step);

    const moves = [...interventions.moves, ...listTermMoves(excerpt, adoptions)];
    const fuller = yield* writeWithFinalState(excerpt, opening, detail, { ...interventions, moves });
    if (!fuller.ok || !isCloser(fuller.value, best)) break;
    best = fuller.value;
  }
  return ok(best);
}

/** Whether an attempt omits fewer commits and answers than another, or as many with fewer added elections. */
function isCloser(attempt: Attempt, other: Attempt): boolean {
  const extraOmissions = count(attempt, OMISSIONS) - count(other, OMISSIONS);
  if (extraOmissions !== 0) return extraOmissions < 0;
  return attempt.addedElections.length < other.addedElections.length;
}

/** Adds the last failed elections and heartbeats, if they bring the script's end closer to the run's. */
function* writeWithFinalState(
  excerpt: RunExcerpt,
  opening: Opening,
  detail: Detail,
  interventions: Interventions,
): Job<Result<Attempt, Unwritable>> {
  const plain = yield* writeAtDetail(excerpt, opening, detail, interventions);
  if (!plain.ok || count(plain.value, [...FINAL_STATE, 'votes']) === 0) return plain;

  const moves = [...interventions.moves, ...listFinalStateMoves(excerpt, plain.value.end)];
  const fuller = yield* writeAtDetail(excerpt, opening, detail, { ...interventions, moves });
  if (!fuller.ok || count(fuller.value, OMISSIONS) > count(plain.value, OMISSIONS)) return plain;

  // Votes only break a tie, because they are compared only where the roles agree.
  const isTied = count(fuller.value, FINAL_STATE) === count(plain.value, FINAL_STATE);
  const kinds = isTied ? (['votes'] as const) : FINAL_STATE;
  return count(fuller.value, kinds) < count(plain.value, kinds) ? fuller : plain;
}

/** Fails with `timing` if the script has another outcome than the run. */
function* writeAtDetail(
  excerpt: RunExcerpt,
  opening: Opening,
  detail: Detail,
  interventions: Interventions,
): Job<Result<Attempt, Unwritable>> {
  const outline = yield* transcribe(excerpt, opening, detail, keepCommand, interventions);
  if (outline.instructions.length >= LIMITS.scriptLines) return fail('tooLong');
  if (!interventions.required.every((move) => isWritten(move, outline))) return fail('lateMessage');

  const instructions = yield* omitDefaults(outline.instructions, opening.driver);
  const played = yield* playOutline({ ...outline, instructions });
  const isComplete = played?.script.lines.every(({ status }) => status === 'done') === true;
  const lastStep = excerpt.steps.at(-1)?.step ?? 0;
  if (!isComplete || !hasSameOutcome(excerpt.timeline, lastStep, played.timeline)) return fail('timing');

  const retold = yield* readExcerpt(played.timeline, 1, played.timeline.steps);
  if (inventsOutcome(excerpt, retold)) return fail('timing');
  return ok({
    text: played.text,
    end: retold.end,
    addedElections: listAddedElections(excerpt, retold),
    differences: listRunDifferences(excerpt, retold),
  });
}

const keepCommand: CommandMapper = (operation) => operation;

function isWritten({ alternatives }: Move, { instructions }: Outline): boolean {
  return alternatives.some((lines) => instructions.some((instruction) => instruction === lines.at(-1)));
}

function withTitle(text: string, { title = '' }: Scenario): string {
  return title === '' ? text : `# ${title.replace(/\s+/g, ' ')}\n${text}`;
}

export function isWritableKind({ spec }: Timeline): boolean {
  return !isSmallProtocol(spec) && spec.recorded === undefined && spec.secret !== true && spec.code === undefined;
}

function hasSameOutcome(run: Timeline, lastStep: number, script: Timeline): boolean {
  const written = listRaftStates(script.worldAt(script.steps));
  const initial = listRaftStates(script.worldAt(0));
  // A server that never joins is not in the script.
  const areLogsEqual = listRaftStates(run.worldAt(lastStep)).every(({ log }, position) => {
    const other = written[position]?.log;
    return other === undefined ? log.lastIndex === 0 : isSameLog(log, other, initial);
  });
  return areLogsEqual && summarizeSafety(run, lastStep) === summarizeSafety(script, script.steps);
}

/**
 * Whether two logs have the same entries. Starting logs have only terms, so the commands of their entries are not
 * compared.
 */
function isSameLog(log: Log, other: Log, initial: readonly { readonly log: Log }[]): boolean {
  if (log.lastIndex !== other.lastIndex || log.lastTerm !== other.lastTerm) return false;

  for (let index = Math.max(log.baseIndex, other.baseIndex) + 1; index <= log.lastIndex; index++) {
    const term = log.termAt(index);
    if (term !== other.termAt(index)) return false;
    const isInitial = initial.some((server) => server.log.termAt(index) === term);
    if (!isInitial && getLabel(log.entryAt(index)?.command) !== getLabel(other.entryAt(index)?.command)) return false;
  }
  return true;
}

function getLabel(command: Command | undefined): string | undefined {
  return command && formatCommandLabel(command);
}

/** Returns how far the log is committed, the first violated rule, and whether a read was stale. */
function summarizeSafety(timeline: Timeline, step: number): string {
  const { spec, commitments, violations, staleReads } = timeline;
  const committed = commitments.getActualCommitPoint(spec, timeline.worldAt(step))?.index ?? 0;
  const violation = violations.find((found) => found.step <= step);
  return JSON.stringify([committed, violation?.invariant, staleReads.some((found) => found.step <= step)]);
}

/** Names the likeliest reason why no script has the run's outcome. */
function explainMismatch({ timeline, steps, facts }: RunExcerpt): Unwritable {
  const isForced = steps.some(({ action }) => action?.do === 'tell' && isDecideOrder(action.order));
  if (isForced || facts.some(({ kind }) => kind === 'edited')) return 'byHand';

  const commands = facts.flatMap((fact) =>
    fact.kind === 'appends' ? (fact.entries.log.entryAt(fact.entries.last)?.command ?? []) : [],
  );
  if (commands.some(({ kind }) => kind === 'register' || kind === 'keepAlive')) return 'sessions';

  const isUnknown = (command: Command): boolean =>
    command.kind === 'client' && !['set', 'get', 'run'].includes(command.operation.kind);
  if (commands.some(isUnknown)) return 'command';

  const startsWithSnapshot = listRaftStates(timeline.worldAt(0)).some(({ snapshot }) => snapshot !== null);
  return startsWithSnapshot || timeline.spec.messages.length > 0 ? 'startingState' : 'timing';
}
