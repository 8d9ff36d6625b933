import { EditorView } from '@codemirror/view';
import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { openCodeEditor } from '#features/debugger/code/editing/edit-actions.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import ProgramEditor from '#features/debugger/code/editing/program-editor.tsx';
import { runCode } from '#features/debugger/code/editing/run-code.ts';
import { openText } from '#languages/script/page/editing.ts';
import { openPane } from '#page/layout/panes.ts';
import { LogsView } from '#page/logs/logs-view.tsx';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { NotRaftWarning } from '#page/shell/not-raft.tsx';
import { hasStops } from '#page/store/current-run.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { appStore } from '#page/store/store.ts';
import { formatStepPosition, getCurrentNamer } from '#page/store/texts.ts';
import { en } from '../../english.ts';
import { RAFT_CODE } from '../../languages/code/programs.ts';
import { app, openDefaultRun, seekStep, seekToFirstEvent, timeline } from '../../page/page.tsx';
import { stubElementSize } from '../../page/stub-element-size.ts';

/** What the page says about a run under edited code. */

stubElementSize(900, 400);

const UNSAVED_VOTE = RAFT_CODE.replace(/(votedFor = candidateId.*\n\s*)persist\(\)/, '$1pass');

it('stops saying "Not Raft" once an edit has been typed away', async () => {
  openDefaultRun();
  render(<NotRaftWarning />);
  await act(() => runCode(UNSAVED_VOTE, { isTyped: true }));
  expect(screen.getByText(en.topbar.notRaft)).toBeInTheDocument();

  await act(() => runCode(RAFT_CODE, { isTyped: true }));
  expect(timeline().spec.code).toBeDefined();
  expect(screen.queryByText(en.topbar.notRaft)).toBeNull();
});

it('leads to the edit in the editor', async () => {
  openDefaultRun();
  await runCode(UNSAVED_VOTE);
  openCodeEditor('persistent');
  render(<ProgramEditor programId={findDraft()?.programId ?? ''} verdict={null} />);

  await userEvent.click(screen.getByRole('button', { name: en.listing.showChange }));
  const { doc, selection } = (EditorView.findFromDOM(document.body) as EditorView).state;
  expect(doc.lineAt(selection.main.head).text.trim()).toMatch(/^pass/);
});

it('shows the column of the disks while a vote is unsaved', async () => {
  openDefaultRun({ servers: 3 });
  await runCode(UNSAVED_VOTE);
  openPane('code');
  seekStep(0);
  render(<LogsView />);
  expect(screen.queryByText(en.table.columns.disk, { selector: 'svg *' })).toBeNull();

  seekToFirstEvent('MessageReceived');
  expect(screen.getByText(en.table.columns.disk, { selector: 'svg *' })).toBeInTheDocument();
});

it('calls a script’s lines steps beside the code, and shows its recipient no stops', async () => {
  await scriptRuntimePort.load();
  openText('S1 wins\nS1 commits k=1');
  await runCode(UNSAVED_VOTE);
  seekStep(timeline().spec.script?.lines[0]?.lastStep ?? 0);
  expect(formatStepPosition(timeline(), app().cursor.step, getCurrentNamer(app()), en)).toBe(en.transport.step(1));

  appStore.setState({ scriptDraft: null });
  openPane('code');
  await openUrlHash(await buildLinkHash());
  expect([app().source.kind, app().scenario.script !== undefined, hasStops(app())]).toEqual(['link', true, false]);
});
