import { beforeEach, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { listCompletions } from '#features/editor/model/completion.ts';
import { checkStateReachability } from '#languages/driver/model/reachability/reachability.ts';
import { formatScriptAsMarkdown } from '#languages/script/describe/script-draft.ts';
import { EXAMPLE_SCRIPTS } from '#languages/script/model/writing/examples.ts';
import { writeTermPlans } from '#languages/script/model/writing/from-plan.ts';
import { writeStartingLogs } from '#languages/script/model/writing/from-run.ts';
import { listPossibleLines, listServerLines } from '#languages/script/model/writing/next-lines.ts';
import { writeActionsAsLines } from '#languages/script/page/acting.ts';
import { editScript, openText } from '#languages/script/page/editing.ts';
import { getMoment, insertAtCurrentLine } from '#languages/script/page/inserting.ts';
import { showsLogAnswer } from '#languages/script/page/log-answer-state.ts';
import { prepareEditor, prepareOpening } from '#languages/script/page/opening.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { goToLine, stepByLine } from '#languages/script/page/stepping.ts';
import { scheduleEdit } from '#languages/script/page/typing.ts';
import { en as texts } from '#languages/script/texts/english.ts';
import { openFirstVisitRun } from '#page/scene/first-run.ts';
import { openLecture } from '#page/scene/playlist.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { savedScripts } from '#page/store/saved-work.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { getScriptLine } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { allowMotion, openRun } from '../../../page/page.tsx';
import { listTexts } from '../../../page/saved-work.ts';
import { startTestPage } from '../../../page/test-page.ts';

const { getState } = appStore;
const TEXT = 'S1 becomes leader\nS1 commits x=1\nwho can win?\nS1 crashes';

beforeEach(() => {
  allowMotion();
  openRun({ raftlight: 1, servers: 5 });
  openText(TEXT);
});

it.each(Object.entries(EXAMPLE_SCRIPTS))('the example %s plays to its last line, also from Markdown', (_, text) => {
  const { script, problems } = getDraft(text);
  expect(problems).toEqual([]);
  expect(script?.warnings).toEqual([]);
  expect(script?.lines.at(-1)?.line).toBe(text.split('\n').length);
  expect(getDraft(formatScriptAsMarkdown(getDraft(text), texts)).scenario.actions).toEqual(script?.scenario.actions);
});

it('keeps the run during a half-typed line, and then plays up to the mistake', () => {
  const timeline = currentTimeline(getState());
  const text = TEXT.replace('commits', 'comm');
  editScript({ text, line: 2, isTyping: true });
  expect(currentTimeline(getState())).toBe(timeline);

  editScript({ text, line: 3 });
  expect(getState().scenario.script).toMatchObject({ text, lines: [{ line: 1 }] });
  expect(listTexts(savedScripts)[0]).toBe(text);
});

it.each(['beforeunload', 'pagehide'])('hands the last keystrokes to the store before a reload, at %s', async (type) => {
  const text = `${TEXT}\nS2 cr`;
  const scheduled = scheduleEdit({ text, line: 5, isTyping: true });
  dispatchEvent(new Event(type));
  expect(getState().scriptDraft).toBe(text);
  await scheduled;
});

it('puts a suggested line in the place of a mistyped step, but not of a log', () => {
  openText('S1 wins\nS1 apends');
  insertAtCurrentLine('S1 appends x=1');
  expect(getState().scriptDraft).toBe('S1 wins\nS1 appends x=1');

  openText('S1: 1\nS2: 2 1');
  insertAtCurrentLine('S1 wins');
  expect(getState().scriptDraft).toContain('S2: 2 1');
});

it('keeps the comment of a line that an alternative replaces', () => {
  openText('S1 wins\nS2 appends x=1  # too early');
  insertAtCurrentLine('S1 appends x=1');
  expect(getState().scriptDraft).toMatch(/^S1 wins\nS1 appends x=1 +# too early$/);
});

it('reports terms that decrease before a conflict with another log', () => {
  expect(getDraft('A: 1 2\nB: 2 1').problems[0]?.message).toContain('B[2] has an older term than B[1]');
  expect(getDraft('A: 1 1 2\nB: 1 2').problems[0]?.message).toContain('B[2] and A[3] have the same term');
});

it('steps by lines, including questions', () => {
  const lines = ([-1, -1, -1, 1, 1, 1, 1] as const).map((direction) => {
    stepByLine(direction);
    return getScriptLine(getState());
  });
  expect(lines).toEqual([3, 2, 1, 2, 3, 4, 4]);
});

it('writes an action after the current line', () => {
  goToLine(1);
  writeActionsAsLines([{ do: 'partition', groups: [[3], [1, 2]] }]);
  expect(getState().scriptDraft?.split('\n')[1]).toBe('partition S3 | S1 S2');
});

it('proposes and writes lines with the numbers that name the servers', () => {
  const text = 'servers: 1 2 3\n1 wins\n1 appends x=1\n3 times out';
  const script = getMoment(text, 4);

  expect(listCompletions('2 cr', script)).toContain('2 crashes');
  expect(runToCompletion(listPossibleLines(script))).toContain('1 replicates to 2');
  for (const line of [1, 2, 3].flatMap((server) => listServerLines(script, server)))
    expect(getDraft(`${text}\n${line}`).problems, line).toEqual([]);

  openText(text);
  writeActionsAsLines([{ do: 'partition', groups: [[3], [1, 2]] }]);
  expect(getState().scriptDraft).toBe(`${text}\npartition 3 | 1 2`);
  expect(getState().scenario.script?.lines).toHaveLength(4);
});

it('offers no completions over the verdict of a finished line', () => {
  expect(listCompletions('S3 becomes leader', getMoment('', 0))).toEqual([]);
  expect(listCompletions('S3 becomes leader ', getMoment('', 0))).not.toEqual([]);
});

it('lets the election timers run in a what-if that leaves the script', () => {
  goToLine(2);
  getState().applyActions({ do: 'crash', server: 1 });
  const { hosts } = getWorldAtCursor(getState());
  expect(hosts[0]?.up).toBe(false);
  expect(hosts.flatMap(({ frozen }) => frozen)).not.toContain(true);
});

it('gives a long script a link with its text and line', async () => {
  const text = ['servers: 5', 'S1 wins', ...Array.from({ length: 70 }, (_, index) => `S1 commits x=${index}`)].join(
    '\n',
  );
  openText(text);
  goToLine(20);
  const hash = await buildLinkHash();
  expect(hash).toContain('#/run?script=');
  expect(hash.length).toBeLessThan(1900);

  openText(TEXT);
  await openUrlHash(hash);
  expect([getState().scriptDraft, getScriptLine(getState())]).toEqual([text, 20]);
});

it('writes the script that leads to starting logs', () => {
  const drawn = {
    logs: [
      [1, 1, 4],
      [1, 1, 3],
      [1, 1],
    ],
  };
  const verdict = runToCompletion(checkStateReachability(drawn));
  openText(writeTermPlans(verdict.possible === true ? verdict.terms : [], drawn, ['A', 'B', 'C']));
  expect(writeStartingLogs(getWorldAtCursor(getState()))).toBe('S1: 1 1 4\nS2: 1 1 3\nS3: 1 1\n');
});

it('opens a script of a playlist as a scene, without its text', async () => {
  const { scenario } = getDraft('S2 wins');
  await openLecture({ list: [{ id: 'own-1', variant: null, own: { minutes: 1, scenario } }] });
  expect(getState().scriptDraft).toBeNull();
  expect(getRunStops(getState())).toMatchObject([{ text: { en: 'S2 wins' } }]);
});

it('opens the example after an untouched first visit, and the run once the user has acted', async () => {
  const getOrigin = async () => {
    const opening = await prepareOpening();
    return opening.ok ? opening.value.origin : opening;
  };

  await startTestPage();
  openFirstVisitRun();
  expect(await getOrigin()).toBe('example');

  getState().applyActions({ do: 'crash', server: 2 });
  expect(await getOrigin()).toBe('run');
});

it('says what a script that retells a run leaves out', async () => {
  await startTestPage();
  openFirstVisitRun();
  getState().applyActions({ do: 'crash', server: 2 });
  (await prepareEditor({ kind: 'run' }))();
  expect(getState().notice?.text).toContain(texts.scriptEditor.writtenRun);
});

it('answers typed logs with the table while the debugger is open', () => {
  openText('S1: 1 1\nS2: 1\nS3: 1');
  appStore.setState({ panes: { isDebuggerOpen: true, sidePanes: [] } });
  expect(showsLogAnswer(getState())).toBe(true);
});
