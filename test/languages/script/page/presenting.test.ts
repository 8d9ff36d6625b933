import { beforeEach, expect, it } from 'vitest';
import { buildQuizItems } from '#features/export/quiz/quiz-items.ts';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import { openText } from '#languages/script/page/editing.ts';
import { isVerdictPartHidden, showsLogAnswer } from '#languages/script/page/log-answer-state.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { goToLine } from '#languages/script/page/stepping.ts';
import { en } from '#languages/script/texts/english.ts';
import { performActions } from '#page/commands/action-command.ts';
import { navigateByArrowKey, returnToOriginal } from '#page/commands/arrow-keys.ts';
import { buildHeadline } from '#page/headline/headline-content.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { isAtSceneEnd } from '#page/scene/presenting.ts';
import { computeCorrectAnswer } from '#page/scene/quiz.ts';
import { toggleScriptEditor } from '#page/script/open.ts';
import { discloseScenario } from '#page/sharing/disclosure.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { createCommandContext } from '#page/store/command.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { countScriptLines, isEditorShown } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { createSceneTextLocalizer } from '#page/store/texts.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { DEMONSTRATIONS } from '#scenario/library/demonstrations.ts';
import { applyActions, openRun } from '../../../page/page.tsx';
import { startTestPage } from '../../../page/test-page.ts';

const { getState } = appStore;

beforeEach(async () => {
  await scriptRuntimePort.load();
  openRun({ raftlight: 1, servers: 5 });
});

function present(text: string): void {
  openText(text);
  enterViewMode('presentation');
  goToLine(0);
}

function getTextContext() {
  const state = getState();
  const localize = createSceneTextLocalizer('en', undefined);
  return { ...createCommandContext(getWorldAtCursor(state), state), localize };
}

function readHeadline(): string {
  const state = getState();
  const moment = { timeline: currentTimeline(state), step: state.cursor.step };
  const { kind, tag, above, main, below } = buildHeadline(state, getTextContext(), moment);
  return [kind, tag, above, main, below].filter(Boolean).join(' | ');
}

function press(direction: 1 | -1): string {
  navigateByArrowKey(direction);
  return readHeadline();
}

function pressToEnd(): string[] {
  const headlines: string[] = [];
  while (!isAtSceneEnd(getState())) headlines.push(press(1));
  return headlines;
}

const LESSON = `servers: A B C
A wins
say: Only A has it # so far，对吗？
A appends k=1
A crashes
note: Most will forget A.
who can win?
is k=1 safe?
does B have k=1?
what is B's term?
will B win?
A tries to commit k=1
say: That is all.
note: Take a break.`;

it('takes one press for a step and two for a question, also where several share an event', () => {
  present(LESSON);
  const headlines = pressToEnd();
  expect(headlines).toMatchSnapshot();
  expect([press(-1), press(-1), press(-1)]).toEqual([headlines.at(-2), headlines.at(-4), headlines.at(-6)]);
});

it.each([
  ['S5 has no entry. Will it win?', ''],
  ['S5 没有条目。它能当选吗？', ''],
  ['S5 has no entry.', 'Can S5 win? | '],
])('asks once with “%s”', (said, above) => {
  present(`servers: 5\nS1 wins\nsay: ${said}\ncan S5 win?`);
  const [, asked] = [press(1), press(1)];
  expect(asked).toBe(`question | ${above}${said}`);
});

it('returns from a what-if to its stop, past the timers that leaving the script has restarted', () => {
  present('S1 wins\nS1 commits x=1\nS2 crashes');
  const [, stop] = [press(1), press(1)];
  applyActions({ do: 'crash', server: 1 });
  expect(press(-1)).toBe(stop);
});

it('gives each question the key of its own line, and each note its stop', () => {
  present(LESSON);
  const stops = getRunStops(getState());
  const keys = stops.flatMap(({ question }, index) => (question ? [computeCorrectAnswer(getState(), index)] : []));
  // A would win too if it were running.
  expect(keys).toMatchObject([{ servers: [2, 3] }, { right: 1 }, { right: 1 }, null, null]);
  expect(stops.flatMap(({ line, notes }) => (notes ? [[line, notes.en]] : []))).toEqual([
    [7, 'Most will forget A.'],
    [13, 'Take a break.'],
  ]);
});

it('links to the second of two questions at one event', async () => {
  present('S1 wins\nis S1 leader?\nis S2 leader?\nS1 crashes');
  const [, , , asked] = [press(1), press(1), press(1), press(1)];
  expect(asked).toContain('Is S2 leader?');

  const hash = await buildLinkHash({ mode: 'presentation' });
  await startTestPage();
  await openUrlHash(hash);
  expect(readHeadline()).toBe(asked);
});

it('asks who can win for logs alone, beside their table', () => {
  present('A: 1 2\nB: 1\nC: 1 2');
  expect(readHeadline()).toContain(en.scriptTexts.stops.whoCanWin);
  expect(showsLogAnswer(getState())).toBe(true);
  expect(computeCorrectAnswer(getState(), 0)).toMatchObject({ servers: [1, 3] });
});

it('keeps the stops of a scene that was made from a script, between its lines', () => {
  const { scenario } = getDraft('S1 wins\nS1 appends x=1\nS1 crashes');
  const afterStep = scenario.script?.lines[1]?.lastStep ?? 0;
  const stop = { afterStep, text: { en: 'Mine' }, question: { en: 'Well?' } };
  getState().openScenario({ ...scenario, beats: [stop] }, { kind: 'link' });
  expect(getRunStops(getState()).map(({ text }) => text.en)).toEqual([
    'S1 wins',
    'S1 appends x=1',
    'Mine',
    'S1 crashes',
  ]);
  expect(getState().scenario.beats).toEqual([stop]);
});

it('exports the questions of a script that is being edited, with their answers', async () => {
  openText(LESSON);
  const items = await buildQuizItems(getState(), { ...getTextContext(), texts: getPicturesTexts('en') });
  expect(items.map(({ question, right }) => [question, right])).toMatchSnapshot();
});

it('gives students the same run without the notes', async () => {
  const { scenario } = getDraft(LESSON);
  const copy = await discloseScenario(
    { ...scenario, beats: [{ at: 0, text: { en: 'Hi' }, notes: { en: 'Most of them' } }] },
    'students',
  );
  expect(JSON.stringify(copy)).not.toMatch(/Most|break/);
  expect(getDraft(copy.script?.text ?? '').scenario.script?.lines).toEqual(scenario.script?.lines);
});

it('gives students edited code without its comments, on the same lines', async () => {
  const code = `# Kim's "bug"\non start():\n  """Hint #1:\n  the timer"""\n  pass  # it's missing here\n`;
  expect((await discloseScenario({ raftlight: 1, servers: 3, code }, 'students')).code).toBe(
    '\non start():\n\n\n  pass\n',
  );
});

it.each([
  ['who can win?\ncan k=1 be lost?', ['entries']],
  ['can k=1 be lost?\nwho can win?', ['winners']],
  ['can k=1 be lost?\ncan k=2 be lost?', ['entries']],
  ['can k=1 be lost?\nS1 replicates to S2\ncan k=1 be lost?', []],
  ['which entries are safe?\ncan k=2 be lost?', []],
  ['who can win?', []],
])('hides from the first answer of %j the parts %j', (questions, expected) => {
  present(`S1 wins\nS1 appends k=1\nS1 appends k=2\n${questions}`);
  goToLine(4);
  expect(press(1)).toMatch(/^answer/);

  const parts = ['winners', 'entries'] as const;
  expect(parts.filter((part) => isVerdictPartHidden(getState(), part))).toEqual(expected);
});

it('shows the task that is said before a failing check, above the reason', () => {
  present('S1 wins\nS1 appends k=1\nsay: Get it committed.\nk=1 is committed');
  expect(pressToEnd().at(-1)).toMatch(/^stop \| Get it committed\. \| .*“k=1 is committed”.*not committed/);
});

it('shows the answers of the lines after a violation', () => {
  present('S1 times out\nS3 times out\nS2 votes for S1\nS2 votes for S3 anyway\nwho is leader?');
  const headlines = pressToEnd();
  expect(headlines.at(-3)).toMatch(/^broken \| .*S2 votes for S3 anyway$/);
  expect(headlines.at(-1)).toMatch(/^answer \| Who is leader\? \| .*S3/);
});

it('keeps the text after an action, and returns to the question that was left', () => {
  const text = 'S1 wins\nis S1 leader?\nS1 crashes';
  present(text);
  press(1);
  const asked = press(1);
  performActions({ do: 'crash', server: 3 });
  expect([isEditorShown(getState()), getState().scriptDraft]).toEqual([false, text]);

  returnToOriginal();
  expect(readHeadline()).toBe(asked);
  toggleScriptEditor();
  expect(isEditorShown(getState())).toBe(true);
});

it('gives long logs the place of the cluster, from the first slide on', () => {
  present('A: 1 1 1 1\nB: 1\nC: 1\nA wins');
  expect(getLayout(getState(), 'projector').main.active).toBe('cluster');
  present('A: 1 1 1 1\nB: 1\nC: 1\nA wins\nA appends x=1');
  expect(getLayout(getState(), 'projector')).toMatchObject({ main: { active: 'logs' }, beside: [] });
});

it('asks for the last safe entry, and ends after the last answer', () => {
  present('S1 becomes leader\nwhich entries are safe?');
  const [question, answer] = pressToEnd().slice(-2);
  expect(question).toContain('Which entries are safe? Choose the last one.');

  expect(press(1)).toBe(answer);
  expect(getState().isAtClosingScreen).toBe(true);
});

it('does not count the empty line at the end', () => {
  openText('S1 wins\nS1 crashes\n');
  expect(countScriptLines(getState())).toBe(2);
});

it('opens a demonstration with its broken rule, and names no event number at its harm', () => {
  const script = DEMONSTRATIONS.find(({ rule }) => rule === 'longerLogWins')?.script ?? '';
  present(script);
  expect(readHeadline()).toContain(en.brokenRules.longerLogWins);

  goToLine(script.split('\n').length);
  expect(readHeadline()).toContain(en.narration.brokenNow(en.invariants.leaderCompleteness.title));
});

it.each([
  ['C wins', 'C does not win the election.'],
  ['say: C takes over.\nC wins', 'C does not win the election.'],
  ['C commits k=2', 'This line fails: “C commits k=2”'],
])('does not state the refused line “%s” as a fact', (line, headline) => {
  present(`servers: A B C\nA wins\nA appends k=1\nA replicates to B\n${line}`);
  expect(pressToEnd().at(-1)).toContain(`| ${headline} |`);
});

it('names only the followers that a line copies an entry to', () => {
  openText('servers: A B C D\nA wins\nA appends k=1\nA replicates to C');
  expect(readHeadline()).toContain('A copies k=1 to C.');

  openText('servers: A B C D E F G\nA wins\nA appends k=1\nA replicates to C\nA replicates to D');
  expect(readHeadline()).toContain('A copies k=1 to D.');
});
