import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { loadScriptStops } from '#page/scene/script-stops.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { resizeViewport } from '#page/store/view/page-actions.ts';
import type { ScreenSize } from '#page/store/view/view-types.ts';
import { app, goToNextStop, mountLazyComponents } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(360, 190);

const readNote = () => document.querySelector('.premise-note')?.textContent;

/** Opens a script as a student gets it, at the question in its last line. */
async function ask(lines: string, screen: ScreenSize): Promise<void> {
  const { scenario } = getDraft(`servers: A B C\nA wins\nA commits k=1\n${lines}`);
  await loadScriptStops(scenario);
  app().openScenario(scenario, { kind: 'link' });
  resizeViewport({ screen, isTall: screen !== 'sideways', isVeryTall: false, isSpacious: false });
  goToNextStop(getRunStops(app()).length);

  render(<LivePicture />);
  await mountLazyComponents();
  await mountLazyComponents();
}

it('keeps the ring above the table of verdicts on a phone, if a connection is cut', async () => {
  await ask('A is isolated\nwho can win?', 'phone');
  expect(document.querySelector('.region-cluster ~ .log-answer')).not.toBeNull();
  expect(readNote()).toBeUndefined();
});

it.each([
  ['A is isolated', 'The network is partitioned: A | B, C.'],
  ['B cannot reach C', 'Messages from B to C are lost.'],
  ['B crashes\nC pauses', 'B has crashed. C is frozen.'],
  ['A adds D as a learner', 'Configuration of A: voters A, B, C; learners D.'],
])('puts %j into words where the ring does not fit', async (lines, expected) => {
  await ask(`${lines}\nwho can win?`, 'sideways');
  expect(readNote()).toContain(expected);
});

it('opens the tab of the logs, and says what the ring would show', async () => {
  await ask('C crashes\ncan B win?', 'sideways');
  expect(getLayout(app()).main.active).toBe('logs');
  expect(readNote()).toBe('A acts as leader. C has crashed.');
});

it('does not name the leader that the question asks for', async () => {
  await ask('C crashes\nwho is the leader?', 'sideways');
  expect(readNote()).toBe('C has crashed.');
});
