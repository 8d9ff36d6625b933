import { render } from '@testing-library/react';
import { assert, beforeEach, describe, expect, it } from 'vitest';
import { closeCodeEditor } from '#features/debugger/code/editing/edit-actions.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { typeIntoDraft } from '#features/debugger/code/editing/follow-program.ts';
import { openTaskByName } from '#features/practise/state/task-attempt.ts';
import { openExercise } from '#features/rules/state/editor.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { listCommands } from '#page/commands/commands.ts';
import { getWorkspace, switchWorkspace } from '#page/commands/workspace.ts';
import { InheritedRunNote } from '#page/shell/inherited-run-note.tsx';
import { createCommandContext } from '#page/store/command.ts';
import { getCodeExercise } from '#page/store/current-run.ts';
import { savedPrograms } from '#page/store/saved-work.ts';
import { sampleSize } from '../level.ts';
import { app, timeline, world } from '../page/page.tsx';
import { Tab } from '../page/tab.ts';

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

function runCommand(id: string): void {
  const command = listCommands({ kind: 'cluster' }, createCommandContext(world(), app())).find((one) => one.id === id);
  assert(command !== undefined, `there is no command ${id}`);
  command.run();
}

/** Each of these brings its own run, and so must give the same answer after any other. */
const INDEPENDENT_TOOLS = {
  'the exam checker': () => runCommand('typeLogs'),
  'a new exercise': () => runCommand('writeExercise'),
  'the lab': () => runCommand('buildRaft'),
  'a task': () => openTaskByName('two-leaders'),
  'the exercise about a rule': () => openExercise('vote'),
};

/** These work on the open run, unless it is the lab's. */
const INHERITING_TOOLS = {
  'the code editor': () => runCommand('editCode'),
  'the search': () => runCommand('searchPage'),
  'the scene editor': () => runCommand('author'),
};

const TOOLS = { ...INDEPENDENT_TOOLS, ...INHERITING_TOOLS };
type ToolName = keyof typeof TOOLS;
const listNames = (tools: object) => Object.keys(tools) as ToolName[];

async function open(name: ToolName): Promise<void> {
  TOOLS[name]();
  await tab.settle();
}

async function startInFreshProfile(address: string): Promise<void> {
  localStorage.clear();
  await tab.load(address);
}

/** What decides a tool's answer, and the verdicts of its script. */
function readAnswer() {
  const { scenario, route, scriptDraft } = app();
  const { servers, raft, broken, rules, code } = scenario;
  return {
    cluster: { servers, raft, broken, rules, code },
    route,
    isLab: getCodeExercise(app()) !== undefined,
    lines: scriptDraft === null ? null : getDraft(scriptDraft).script?.lines.map(({ remarks }) => remarks),
  };
}

const NOT_RAFT = '#/run?servers=3&break=voteTwice&at=300ms';

describe.each(listNames(INDEPENDENT_TOOLS))('%s', (second) => {
  const firstTools: ToolName[] = ['the lab', ...listNames(TOOLS).filter((name) => name !== 'the lab')];

  it.each(firstTools.slice(0, sampleSize(2, firstTools.length)))('is as in a fresh profile after %s', async (first) => {
    await startInFreshProfile('#/');
    await open(second);
    const fresh = { ...readAnswer(), workspace: getWorkspace(app()) };

    await startInFreshProfile(NOT_RAFT);
    await open(first);
    await open(second);
    expect({ ...readAnswer(), workspace: getWorkspace(app()) }).toEqual(fresh);

    await tab.reload();
    expect(readAnswer()).toEqual({ ...fresh, workspace: undefined });
  });
});

describe.each(listNames(INHERITING_TOOLS))('%s', (second) => {
  it('is as in a fresh profile after the lab, whose program stays', async () => {
    await startInFreshProfile('#/');
    await open(second);
    const fresh = readAnswer();

    await startInFreshProfile('#/');
    await open('the lab');
    const program = `${findDraft()?.text}\n# mine`;
    typeIntoDraft(program, 1);
    await open(second);

    expect(readAnswer()).toEqual(fresh);
    expect(JSON.stringify(savedPrograms.get())).toContain('# mine');
    await open('the lab');
    expect(findDraft()?.text).toBe(program);
  });

  it.each(listNames(INHERITING_TOOLS))('keeps the user’s cluster after %s', async (first) => {
    await startInFreshProfile(NOT_RAFT);
    const { cluster } = readAnswer();
    await open(first);
    await open(second);

    expect(readAnswer().cluster).toEqual(cluster);
  });
});

it('keeps edited code from the exam checker, but not from a script of the run', async () => {
  await startInFreshProfile('#/run?script=S1%20wins');
  await open('the code editor');
  typeIntoDraft(findDraft()?.text.replace('currentTerm = 0', 'currentTerm = 0 + 0') ?? '', 1);
  closeCodeEditor();
  await tab.settle();
  const { code } = app().scenario;
  expect(code).toContain('0 + 0');

  switchWorkspace('script');
  await tab.settle();
  expect(app().scenario.code).toBe(code);

  await open('the exam checker');
  expect(app().scenario.code).toBeUndefined();
});

it('names what a page has inherited', async () => {
  await startInFreshProfile(NOT_RAFT);
  await open('the search');

  expect(render(<InheritedRunNote />).container.textContent).toBe(
    'This uses the current cluster (broken: one vote per term, Servers: 3).',
  );
});

it('does not begin a scene with the demonstration of the first screen', async () => {
  await startInFreshProfile('#/');
  await open('the scene editor');

  expect(timeline().spec.actions).toEqual([]);
  expect(app().cursor).toEqual({ step: 0, atUs: 0 });
});

it('does not return to the debugger when the user goes on from the first screen', async () => {
  await startInFreshProfile('#/');
  switchWorkspace('debug');
  await tab.load('#/');
  expect(getWorkspace(app())).toBe('watch');

  runCommand('randomFaults');
  await tab.settle();
  expect(app().firstVisit).toBe(false);
  expect(getWorkspace(app())).toBe('watch');
});
