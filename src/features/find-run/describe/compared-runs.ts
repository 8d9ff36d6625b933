import { groupBy } from '#base/arrays.ts';
import { US_PER_MS } from '#base/time.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { ScriptTexts } from '#languages/script/texts/types.ts';
import type { Scenario } from '#scenario/types.ts';
import { listRowFacts } from '#story/facts/row-facts.ts';
import type { StoryRow } from '#story/rows.ts';
import { isSignificant } from '#story/significance.ts';
import { listRowsOf, listStepNumbers, type Story, type StoryItem } from '#story/story.ts';
import {
  findFact,
  getLogChange,
  getReceived,
  getServerStates,
  type StoryStep,
  winsElection,
} from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { describeViolations } from '#texts/describe/story/notes.ts';
import { describeFacts, describeStoryItem } from '#texts/describe/story/story.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import type { Texts } from '#texts/texts.ts';
import type { CounterexampleStories } from '../model/counterexample-stories.ts';
import {
  type ComparedScript,
  findLastRaftLine,
  listRowsOfLine,
  type ScriptRun,
} from '../model/played-counterexample.ts';
import {
  compareMistake,
  findTwin,
  type LaneLabel,
  listComingMistakeLabels,
  listHarmLabels,
  listInsteadLabels,
  listMistakeLabels,
  listPlainLabels,
  type Mistake,
} from './lane-labels.ts';
import { describeRaftEnding, type ExplainedLine } from './scripted-counterexample.ts';

/** Sets a counterexample beside Raft's run, line by line. A script and a timed run both get this form. */

/** A line of a script, or a row of a timed run. */
interface ComparedLine {
  readonly text: string;
  /** The text for Raft's side when it is shown alone. A row tells what happens, which may differ there. */
  readonly raftText: string;
  /** The answer to a script's question, the names that a line's new commands got, or the time of a row. */
  readonly detail: string;
  /** What goes wrong first. Empty in all other lines. */
  readonly mistake: string;
}

export interface ComparedSide {
  readonly story: Story;
  /** The items of each line. Raft's side ends early if it cannot follow the lines. */
  readonly lines: readonly (readonly StoryItem[])[];
  readonly labels: readonly LaneLabel[];
}

export interface ComparedRuns {
  readonly scenario: Scenario;
  /** The lines that turn switches on. The lanes show the rest of a script's setup. */
  readonly setup: readonly string[];
  readonly lines: readonly ComparedLine[];
  readonly own: ComparedSide;
  readonly raft: (ComparedSide & { readonly ending: string }) | null;
  /** The only step whose sign or lock is red. */
  readonly wrongStep: number | null;
  readonly harm: Narration | null;
}

/** A sentence about a step. */
export interface Narration {
  readonly step: number;
  readonly text: string;
}

export function compareScriptRuns(
  compared: ComparedScript,
  explained: readonly ExplainedLine[],
  texts: ScriptTexts,
): ComparedRuns {
  const { own, comparison } = compared;
  const { scenario, setup, world } = own.script;
  const getMark = (line: ExplainedLine, kind: 'cause' | 'harm'): string =>
    line.marks.find((mark) => mark.kind === kind)?.text ?? '';

  // A condition in the query language is there for the tests, and the harm says it in words.
  const shown = explained.filter(
    ({ line, text }) => own.script.lines.some((played) => played.line === line) && !text.startsWith('expect '),
  );
  const toSide = (run: ScriptRun, lastLine: number): ComparedSide => {
    const lines = shown.filter(({ line }) => line <= lastLine).map(({ line }) => listRowsOfLine(run, line));
    const start = run.script.initialWorld;
    const story = { timeline: run.timeline, firstStep: 1, start, initialViolations: [], items: lines.flat() };
    return { story, lines, labels: [] };
  };

  const harm = explained.map((line) => getMark(line, 'harm')).find((text) => text !== '');
  const settings = setup.filter(({ kind }) => kind === 'with');
  const runs = {
    scenario,
    setup: explained.filter(({ line }) => settings.some((each) => each.line === line)).map(({ text }) => text),
    lines: shown.map((line) => {
      const mistake = getMark(line, 'cause');
      const detail = line.answer || formatGeneratedNames(listRowsOfLine(own, line.line), line.text);
      return { text: line.text, raftText: line.text, detail: mistake === '' ? detail : '', mistake };
    }),
    own: toSide(own, Infinity),
    raft: comparison && {
      ...toSide(comparison.raft, findLastRaftLine(own, comparison.raft)),
      ending: describeRaftEnding(compared, texts),
    },
    harm: harm === undefined ? null : { step: world.step, text: harm },
  };

  const causeLine = shown.find((line) => getMark(line, 'cause') !== '')?.line;
  const deviations = listSteps(own.rows).filter(({ differsFromEngine }) => differsFromEngine);
  const inCauseLine = deviations.filter(({ scriptLine }) => scriptLine === causeLine);
  return addLabels(runs, inCauseLine.length > 0 ? inCauseLine : deviations, texts);
}

const MAX_LISTED_NAMES = 3;

/** A line such as "S1 appends 2 entries" does not name its commands, but their cells read `e1` and `e2`. */
function formatGeneratedNames(items: readonly StoryItem[], lineText: string): string {
  const written = lineText.split(/[\s,]+/);
  const names = listSteps(items)
    .flatMap(listAppendedCommandNames)
    .filter((name) => /^e\d+$/.test(name) && !written.includes(name));
  if (names.length === 0) return '';

  const listed = names.length > MAX_LISTED_NAMES ? [names[0], '…', names.at(-1)] : names;
  return `(${listed.join(', ')})`;
}

/** Lists the labels of the commands that a leader appends in a step. */
function listAppendedCommandNames(step: StoryStep): string[] {
  const { added } = getLogChange(step);
  if (added === null || getServerStates(step)?.is.role !== 'leader') return [];

  const entries = Array.from({ length: added.last - added.first + 1 }, (_, index) =>
    added.log.entryAt(added.first + index),
  );
  return entries.flatMap((entry) => (entry === undefined ? [] : formatCommandLabel(entry.command)));
}

/** An author's two sentences take the place of the story's notes. */
export function compareTimedRuns(
  scenario: Scenario,
  { own, raft, deciding }: CounterexampleStories,
  texts: Texts,
  authored?: { readonly mistake: Narration; readonly harm: Narration },
): ComparedRuns {
  const context = createContext(scenario, own, texts);
  const deviations = listSteps(own.items).filter(({ differsFromEngine }) => differsFromEngine);
  const wrong = deviations.find(({ step }) => step === (authored?.mistake.step ?? deciding?.step)) ?? deviations[0];
  const hasMistake = (item: StoryItem): boolean => listSteps([item]).some((step) => step === wrong);
  const describeNotes = (item: StoryItem): string =>
    describeStoryItem(item, context).notes.join(texts.betweenSentences);

  const kept = own.items.filter((item) => authored === undefined || hasMistake(item) || !isMereRepetition(item));
  const items = raft === null ? kept : joinRowsLikeRaft(kept, raft, hasMistake);
  const aligned = raft && alignRaft(raft, items, context);
  const raftContext = createContext(scenario, raft ?? own, texts);
  const lines = items.map((item, position) => ({
    text: describeStoryItem(hasMistake(item) ? item : withoutDeviations(item), context).sentence,
    raftText: describeItems(aligned?.lines[position] ?? [], raftContext),
    detail: formatTimeSpan(item),
    mistake: hasMistake(item) ? (authored?.mistake.text ?? describeNotes(item)) : '',
  }));

  const violating = listSteps(items).findLast(({ violations }) => violations.length > 0);
  const foundHarm = violating && {
    step: violating.step,
    text: describeViolations(violating.violations.slice(-1), context).join(texts.betweenSentences),
  };
  const runs = {
    scenario,
    setup: [],
    lines,
    own: { story: { ...own, items }, lines: items.map((item) => [item]), labels: [] },
    raft: aligned,
    harm: authored?.harm ?? foundHarm ?? null,
  };
  return addLabels(runs, wrong === undefined ? [] : [wrong], texts);
}

/** A row's sentence may tell of its end, as "S2 wins" does, so its start alone would be the wrong time. */
function formatTimeSpan(item: StoryItem): string {
  const endUs = Math.max(getStartUs(item), ...listSteps([item]).map(({ atUs }) => atUs));
  const times = [getStartUs(item), endUs].map((us) => Math.round(us / US_PER_MS));
  return `(${[...new Set(times)].join('–')} ms)`;
}

function isRow(item: StoryItem | undefined): item is StoryRow {
  return item !== undefined && item.kind !== 'fold' && item.kind !== 'quiet';
}

/** Returns the steps of Raft's run that correspond to a row's, or null if one of them differs in its input or time. */
function listTwins({ steps }: StoryRow, { timeline }: Story): StoryStep[] | null {
  const twins = steps.flatMap((step) => findTwin(step, timeline) ?? []);
  return steps.every(({ atUs }, index) => twins[index]?.atUs === atUs) ? twins : null;
}

/** A recurring mistake splits the rows that are under way. Those that are one row under Raft become one again. */
function joinRowsLikeRaft(
  items: readonly StoryItem[],
  raft: Story,
  hasMistake: (item: StoryItem) => boolean,
): StoryItem[] {
  const raftRows = raft.items.filter(isRow).map(listStepNumbers);
  const joined: StoryItem[] = [];

  for (const item of items) {
    const previous = joined.at(-1);
    joined.push(item);
    if (!isRow(previous) || !isRow(item) || hasMistake(previous) || hasMistake(item)) continue;

    const steps = [...previous.steps, ...item.steps].sort((a, b) => a.step - b.step);
    const row = { ...item, kind: previous.kind, steps, losses: [...previous.losses, ...item.losses] };
    const isOneRow = raftRows.some((numbers) => steps.every(({ step }) => numbers.includes(step)));
    if (isOneRow && listTwins(row, raft) !== null) joined.splice(-2, 2, row);
  }
  return joined;
}

/**
 * Puts each of Raft's items beside the same action, or else beside the last item that has begun by then. The ending is
 * the first new outcome.
 */
function alignRaft(story: Story, ownItems: readonly StoryItem[], context: StoryTextContext): ComparedRuns['raft'] {
  const getStartStep = (item: StoryItem): number => listSteps([item])[0]?.step ?? 0;
  const lines = ownItems.map((): StoryItem[] => []);
  let position = 0;
  for (const item of story.items) {
    const hasBegun = (own: StoryItem): boolean =>
      (getStartUs(own) - getStartUs(item) || getStartStep(own) - getStartStep(item)) <= 0;
    const simultaneous = ownItems.findIndex((own) => getStartUs(own) === getStartUs(item));
    const sameAction = ownItems.findIndex((own) => startWithSameAction(own, item));
    position = Math.max(position, simultaneous, sameAction, ownItems.findLastIndex(hasBegun));
    lines[position]?.push(item);
  }

  // An exchange that is too routine for a row under Raft still takes place there.
  const shownSteps = story.items.flatMap(listStepNumbers);
  for (const [index, item] of ownItems.entries()) {
    if (!isRow(item) || lines[index]?.length !== 0) continue;
    const steps = listTwins(item, story);
    if (steps?.every(({ step }) => !shownSteps.includes(step)) === true)
      lines[index] = [{ ...item, steps, losses: [] }];
  }

  const told = listOutcomes(ownItems, context);
  const untold = listOutcomes(story.items, { ...context, timeline: story.timeline }).find(
    (each) => !told.includes(each),
  );
  return { story: { ...story, items: lines.flat() }, lines, labels: [], ending: untold ?? '' };
}

function startWithSameAction(a: StoryItem, b: StoryItem): boolean {
  const action = listSteps([a])[0]?.action ?? null;
  return action !== null && action === listSteps([b])[0]?.action && getStartUs(a) === getStartUs(b);
}

/** Tells who wins, and what the clients hear. */
function listOutcomes(items: readonly StoryItem[], context: StoryTextContext): string[] {
  const isOutcome = (step: StoryStep): boolean =>
    winsElection(step) || findFact(step, 'OperationFinished') !== undefined;
  const facts = items.flatMap(listRowsOf).flatMap((row) => listRowFacts(row, context.timeline));
  return describeFacts(
    facts.filter(({ steps }) => steps.some(isOutcome)),
    context,
  );
}

/** Of several wrong steps, the first one whose difference can be shown stands for the mistake. */
function addLabels(
  runs: Omit<ComparedRuns, 'wrongStep'>,
  candidates: readonly StoryStep[],
  texts: Texts,
): ComparedRuns {
  const { scenario, own, raft } = runs;
  const context = createContext(scenario, own.story, texts);
  const mistakes = candidates.map((step) => compareMistake(step, context, raft?.story.timeline));
  const mistake = mistakes.find(({ difference }) => difference !== null) ?? mistakes[0];
  const showsVotes = doVotesMatter(own.story, mistake);

  const label = <Side extends ComparedSide>(side: Side, marked: readonly LaneLabel[]): Side => {
    const steps = listSteps(side.story.items.filter(({ kind }) => kind !== 'fold'));
    const plain = listPlainLabels(steps, showsVotes, { ...context, timeline: side.story.timeline });
    const all = [...marked, ...plain].sort((a, b) => a.step - b.step);
    const labels = groupBy(all, ({ step, server, text }) => `${step} ${server} ${text}`).map(([first]) => first);
    return { ...side, labels };
  };

  const harm = listHarmLabels(listSteps(own.story.items), context);
  if (mistake === undefined) {
    const coming = listComingMistakeLabels(listSteps(own.story.items).at(-1)?.step ?? 0, context);
    return {
      ...runs,
      own: label(own, [...coming.own, ...harm]),
      raft: raft && label(raft, coming.raft),
      wrongStep: null,
    };
  }

  // A lawful answer or commit stays black, even if something else goes wrong in its step.
  const { step, difference } = mistake;
  const isSignWrong = difference === null || difference.aspect === 'answer' || difference.aspect === 'commit';
  return {
    ...runs,
    own: label(own, [...listMistakeLabels(mistake, context), ...harm]),
    raft: raft && label(raft, listInsteadLabels(mistake, context)),
    wrongStep: isSignWrong ? step.step : null,
  };
}

/** Tells what the lanes of one side show, for a screen reader. */
export function describeSide(runs: ComparedRuns, side: 'own' | 'raft', texts: Texts): string {
  const { story } = runs[side] ?? runs.own;
  return describeItems(story.items, createContext(runs.scenario, story, texts));
}

function describeItems(items: readonly StoryItem[], context: StoryTextContext): string {
  return items.map((item) => describeStoryItem(item, context).sentence).join(context.texts.betweenSentences);
}

function doVotesMatter({ timeline }: Story, mistake: Mistake | undefined): boolean {
  if (timeline.violations.some(({ invariant }) => invariant === 'electionSafety')) return true;
  return mistake?.difference?.aspect === 'answer' && getReceived(mistake.step)?.message.type === 'RequestVoteRequest';
}

function createContext(scenario: Scenario, { timeline }: Story, texts: Texts): StoryTextContext {
  return { timeline, name: getNamerAt(scenario, timeline.spec, 0), texts, rules: scenario.rules };
}

function listSteps(items: readonly StoryItem[]): StoryStep[] {
  return items.flatMap(listRowsOf).flatMap(({ steps }) => steps);
}

function getStartUs(item: StoryItem): number {
  return listSteps([item])[0]?.atUs ?? 0;
}

/** The story tells every detail of a step that goes against Raft, which is too much when the mistake recurs. */
function withoutDeviations(item: StoryItem): StoryItem {
  if (item.kind === 'fold' || item.kind === 'quiet' || isMereRepetition(item)) return item;
  return { ...item, steps: item.steps.map((step) => ({ ...step, differsFromEngine: false })) };
}

/** Whether an item is routine, and has a row only because the mistake recurs in it. */
function isMereRepetition(item: StoryItem): boolean {
  return !listSteps([item]).some((step) => isSignificant({ ...step, differsFromEngine: false }));
}
