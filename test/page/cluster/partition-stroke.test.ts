import { expect, it } from 'vitest';
import { mayStartStroke } from '#page/cluster/partition-stroke.tsx';
import { toggleAnnotationTool } from '#page/store/view/presentation-overlay.ts';
import { openDefaultRun } from '../page.tsx';

const pressWith = (pointerType: string, target = document.body) => ({ pointerType, target }) as unknown as PointerEvent;

it('leaves a stroke to the mouse', () => {
  openDefaultRun();
  expect(['mouse', 'touch', 'pen'].map((type) => mayStartStroke(pressWith(type)))).toEqual([true, false, false]);
});

it('starts a stroke on a message that passes under the pointer', () => {
  openDefaultRun();
  const message = document.createElement('div');
  message.dataset['message'] = '5 1 10 0';
  expect(mayStartStroke(pressWith('mouse', message))).toBe(true);
});

it.each(['pen', 'pointer'] as const)('starts no stroke while the presenter uses the %s', (tool) => {
  openDefaultRun();
  toggleAnnotationTool(tool);
  expect(mayStartStroke(pressWith('mouse'))).toBe(false);
});
