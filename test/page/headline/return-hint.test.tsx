import { act, render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { openText } from '#languages/script/page/editing.ts';
import { performActions } from '#page/commands/action-command.ts';
import { navigateByArrowKey } from '#page/commands/arrow-keys.ts';
import { WhatIfActions } from '#page/headline/headline-actions.tsx';
import { getCurrentRun } from '#page/store/current-run.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { en } from '#texts/en/index.ts';
import { app, mountLazyComponents } from '../page.tsx';

it('says that → returns at the last row of a presented what-if, and only there', async () => {
  await scriptRuntimePort.load();
  openText('S1 wins\nS1 commits k=1');
  enterViewMode('presentation');
  performActions({ do: 'crash', server: 1 });
  app().pause();
  render(<WhatIfActions />);
  await mountLazyComponents();

  const announced: boolean[] = [];
  while (getCurrentRun(app()).kind === 'whatIf') {
    announced.push(screen.queryByRole('status')?.textContent === en.scenePlayback.arrowToScript);
    act(() => navigateByArrowKey(1));
    await mountLazyComponents();
  }
  expect(announced.length).toBeGreaterThan(1);
  expect(announced.indexOf(true)).toBe(announced.length - 1);
});
