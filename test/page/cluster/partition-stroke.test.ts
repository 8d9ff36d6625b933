import { expect, it } from 'vitest';
import { mayStartStroke } from '#page/cluster/partition-stroke.tsx';
import { toggleAnnotationTool } from '#page/store/view/presentation-overlay.ts';
import { openDefaultRun } from '../page.tsx';

const pressWith = (pointerType: string) => ({ pointerType, target: document.body }) as unknown as PointerEvent;

it('leaves a stroke to the mouse', () => {
  openDefaultRun();
  expect(['mouse', 'touch', 'pen'].map((type) => mayStartStroke(pressWith(type)))).toEqual([true, false, false]);
});

it.each(['pen', 'pointer'] as const)('starts no stroke while the presenter uses the %s', (tool) => {
  openDefaultRun();
  toggleAnnotationTool(tool);
  expect(mayStartStroke(pressWith('mouse'))).toBe(false);
});
