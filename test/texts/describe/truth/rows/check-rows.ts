import { at } from '#base/assert.ts';
import { isQuorum } from '#raft/configuration.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../../english.ts';
import { EVENT_CLAIMS } from '../cards/event-claims.ts';
import type { History } from '../history.ts';
import { parseHosts } from '../reading.ts';
import { type Claim, readHosts, type Sentence, SentenceChecker } from '../sentences.ts';
import { isServerStep, type ServerStep, type Step, wins } from '../step.ts';
import { agrees, receives } from '../story/evidence.ts';
import { readRows, type SeenMark, type SeenRow } from './read-rows.ts';
import { has, ROW_CLAIMS, type RowTruth, withReasons } from './row-claims.ts';

const { elections, logs, messages, outcomes, clients, details, faults } = en.story;

/** A row tells some events in the words of their cards. */
const TOLD_EVENTS = EVENT_CLAIMS.map(
  ([message, holds]): Claim<RowTruth> => [
    message,
    ({ history, steps }, sentence) => steps.some((step) => holds({ history, step }, sentence)),
  ],
);
const LIKEWISE: Claim<RowTruth> = [
  messages.likewise.replace('{sentence} ', ''),
  ({ steps }, sentence) => readHosts(sentence, 'who').every((id) => steps.some(({ after }) => after?.address === id)),
];
const checker = new SentenceChecker([...ROW_CLAIMS, ...TOLD_EVENTS, LIKEWISE]);

const COPIES = [logs.copies, logs.copiesAndCommits, logs.copiesAndCounts, ...Object.values(logs.storesFrom)];
const ERASURES = [logs.replaces, logs.replacesOwn, logs.erases, logs.installsAndErases];
const WINS = [elections.wins, elections.winsByLastTerm];
const COMMITS = [logs.commits, logs.commitsAlong, logs.commitsAndLearns, logs.commitsWithCount, logs.copiesAndCommits];
const ARRIVALS = Object.values(messages.arrives);

/** The sentences that explain a tick on the lanes of their subjects, and those that explain a cross. */
const AGREEMENTS = [
  ...[elections.votes, elections.repeatsVote, elections.preVotesGiven, elections.follows, elections.givesUp],
  ...[elections.stepsDown.newerTerm, logs.asksAgain, logs.hasAsked, logs.receivesSnapshot, logs.installs],
  ...[clients.confirms, details.accepts, details.acknowledges, details.commitIndex],
  ...[...COPIES, ...ERASURES, ...ARRIVALS, ...Object.values(outcomes)],
];
const REFUSALS = [
  ...[elections.refuses, elections.refusesPreVote, elections.ignores, logs.rejectsEntries, logs.rejectsOther].flatMap(
    withReasons,
  ),
  logs.rejectsMany,
];

/** A row's sentences beside its steps. */
interface ReadRow extends RowTruth {
  readonly sentences: readonly Sentence[];
}

function tells({ sentences }: ReadRow, among: readonly string[], hosts: Record<string, number> = {}): boolean {
  return sentences.some(
    (sentence) =>
      among.includes(sentence.message) &&
      Object.entries(hosts).every(([name, id]) => readHosts(sentence, name).includes(id)),
  );
}

const listOwnSteps = ({ steps }: RowTruth, id: number): ServerStep[] =>
  steps.filter(isServerStep).filter(({ is }) => is.id === id);

/** A win stands for the votes that it was won with. */
function isVoteForWinner(row: ReadRow, candidate: number, voter: number): boolean {
  const isVote = (step: Step): boolean => receives(step, candidate, { type: 'RequestVoteRequest' }) && agrees(step);
  return tells(row, WINS, { candidate }) && listOwnSteps(row, voter).some(isVote);
}

function isTrueTick(row: ReadRow, from: number, to: number): boolean {
  // In the row of a win, a tick is taken for a vote.
  if (tells(row, WINS, { candidate: from })) return isVoteForWinner(row, from, to);

  const answers = listOwnSteps(row, to).filter((step) => receives(step, from));
  const isYes = (step: Step): boolean => agrees(step) || /Snapshot|ReadIndex/.test(step.received?.message.type ?? '');
  return (
    answers.some(isYes) && (tells(row, AGREEMENTS, { who: to }) || tells(row, [clients.asksLeader], { leader: to }))
  );
}

/** Whether a mark shows what has happened, and a sentence of its row says so too. */
function isExplained({ meaning, lanes }: SeenMark, row: ReadRow): boolean {
  const { from = 0, to = 0, index = 0, term } = meaning;
  const isOnEachLane = (holds: (step: ServerStep) => boolean, told: readonly string[], subject: string): boolean =>
    lanes.length > 0 && lanes.every((id) => listOwnSteps(row, id).some(holds) && tells(row, told, { [subject]: id }));

  switch (meaning.kind) {
    case 'accepted':
      return lanes[0] === to && isTrueTick(row, from, to);
    case 'refused':
      return isOnEachLane((step) => receives(step, from) && !agrees(step), REFUSALS, 'who');
    case 'arrow':
    case 'unanswered': {
      const isNamed = row.sentences.some(({ text }) => parseHosts(text).includes(to));
      return listOwnSteps(row, to).some((step) => receives(step, from)) && (isNamed || isVoteForWinner(row, from, to));
    }
    case 'lost':
      return (
        tells(row, [messages.lost, messages.lostByCrash, messages.requestsLost, messages.requestsLostByCrash], {
          from,
          who: to,
        }) || tells(row, [messages.repliesLost], { who: from, to })
      );
    case 'election':
      return isOnEachLane(({ is }) => is.currentTerm === term, [elections.starts, ...WINS], 'candidate');
    case 'preElection':
      return isOnEachLane(({ is }) => is.role === 'pre-candidate', [elections.preVote], 'candidate');
    case 'lock':
      return isOnEachLane(({ was, is }) => was.commitIndex < index && is.commitIndex === index, COMMITS, 'leader');
    case 'committedEntry':
    case 'uncommittedEntry':
      return isOnEachLane(({ is }) => is.log.termAt(index) === term, [logs.appends, ...COPIES, ...ERASURES], 'who');
    case 'removedEntry': {
      const told = [...ERASURES, faults.unwritten, details.loses];
      return isOnEachLane(({ was }) => was.log.termAt(index) === term, told, 'who');
    }
    // A tag has words of its own, a sender's dot begins an arrow, and red goes with a note.
    case 'action':
    case 'sender':
    case 'againstRaft':
      return true;
    default:
      return false;
  }
}

/** Whether a leader appends a request that it or another leader has appended before. */
function appendsAgain(step: ServerStep, { steps }: History): boolean {
  const getRequest = ({ received, was, is }: Step): string | null =>
    received?.message.type === 'ClientRequest' && (is?.log.lastIndex ?? 0) > (was?.log.lastIndex ?? 0)
      ? `${received.from} ${received.message.request}`
      : null;
  const request = getRequest(step);
  return request !== null && steps.slice(0, step.number - 1).some((other) => getRequest(other) === request);
}

/** Returns what a row leaves out, although it changes the meaning of the rest. */
function findOmissions(row: ReadRow, { sentence, marks }: SeenRow): string[] {
  const omissions: string[] = [];
  for (const step of row.steps.filter(isServerStep)) {
    const { was, is } = step;
    const isDrawn = marks.some(({ meaning, lanes }) => meaning.kind.endsWith('Entry') && lanes.includes(is.id));
    const appends =
      is.role === 'leader' &&
      step.received?.message.type !== 'AppendEntriesRequest' &&
      is.log.lastIndex > Math.max(was.log.lastIndex, is.log.baseIndex);
    if (appends && !isDrawn && !tells(row, [logs.appends], { who: is.id })) omissions.push('an append');
    if (appendsAgain(step, row.history) && !sentence.includes('again')) omissions.push('that a command is a retry');

    const skips = is.role === 'leader' && has(step, { type: 'CopyFiltered' });
    if (skips && !tells(row, [`${en.eventTitles.CopyFiltered}.`])) omissions.push('that a retry is skipped');

    const namesCopies = tells(row, [logs.copiesAndCommits], { leader: is.id }) && is.commitIndex > was.commitIndex;
    const isRaft = row.history.spec.broken.length === 0 && row.history.spec.rules === undefined;
    if (namesCopies && isRaft && !isQuorum(was.configuration, parseHosts(sentence)))
      omissions.push('a copy that the commit needs');

    const copied = row.sentences
      .filter(({ message }) => message === logs.copiesAndCommits)
      .flatMap((each) => readHosts(each, 'who'));
    if (namesCopies && isRaft && is.role === 'leader' && !isQuorum(was.configuration, [is.id])) {
      const isCounted = (id: number): boolean => (is.matchIndex[id] ?? Infinity) > was.commitIndex;
      if (!copied.some(isCounted)) omissions.push('that the commit counts none of the copies');
    }
  }
  return omissions.map((omission) => `leaves out ${omission}`);
}

/** A win and a commit have one time, which stands beside their row unless a deviation, a loss or a step-down follows. */
function hasOwnTime({ steps, history }: RowTruth, { mainStep, notes }: SeenRow): boolean {
  const isDecision = (step: ServerStep): boolean =>
    wins(step) ||
    (step.was.role === 'leader' &&
      step.is.currentTerm === step.was.currentTerm &&
      step.is.commitIndex > step.was.commitIndex);
  const decisions = steps.filter(isServerStep).filter(isDecision);
  const shown = at(history.steps, mainStep - 1);
  const loses = ({ was, is }: ServerStep): boolean => is.log.termAt(was.log.lastIndex) !== was.log.lastTerm;
  const stepsDown = ({ was, is }: ServerStep): boolean => was.role === 'leader' && is.role !== 'leader';
  const isWorse = notes.length > 0 || steps.filter(isServerStep).some((step) => loses(step) || stepsDown(step));
  return decisions.length === 0 || decisions.some(({ atUs }) => atUs === shown.atUs || (isWorse && atUs < shown.atUs));
}

export function findRowProblems(seen: SeenRow, history: History): string[] {
  // A sentence that recurs stands once, with its count.
  const sentences = checker.read(seen.sentence.replace(/ \(\d+ times\)/g, ''));
  const row = { history, sentences, steps: seen.steps.map((step) => at(history.steps, step - 1)) };

  const unexplained = seen.marks.filter((mark) => !isExplained(mark, row));
  const problems = [
    ...checker.findProblems(sentences, row),
    ...unexplained.map(({ meaning }) => `unexplained mark: ${meaning.kind}`),
    ...findOmissions(row, seen),
  ];
  if (!hasOwnTime(row, seen)) problems.push('has the time of another fact');
  return problems.map((problem) => `${problem} (row of event ${seen.mainStep}: ${seen.sentence})`);
}

/** Checks the words and the marks of every row of the debugger's story. */
export function checkRows(timeline: Timeline, history: History): string[] {
  return readRows(timeline).flatMap((row) => findRowProblems(row, history));
}
