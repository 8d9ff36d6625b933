import { act, cleanup, fireEvent, render } from '@testing-library/react';
import * as fc from 'fast-check';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { AppShell } from '#page/shell/shell.tsx';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { imitateTranslation } from '../../imitate-translation.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { app } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';
import { Tab } from '../tab.ts';
import { choose, FIRST_ADDRESS, INPUTS, type Input, STEPS } from './inputs.ts';
import { playInput, pressKey } from './play-input.ts';

/** Renders the whole page twice from one store, translates one copy, and compares their texts after each input. */

stubElementSize(1280, 720);

// A verdict would take many seconds for each edit.
vi.mock('#features/find-run/state/code-verdict-store.ts', async (load) => ({
  ...(await load<object>()),
  requestCodeVerdict: () => undefined,
}));

const INPUTS_PER_SEQUENCE = 20;
/** The debugger, its code, "why not", the event's details and manual scheduling. */
const PANE_KEYS = ['P', 'S', 'W', 'L', 'N'];

type ViewInput = Input | { readonly kind: 'pane' | 'tab' | 'select'; readonly pick: number };

const PANE_INPUTS = fc.record({ kind: fc.constantFrom('pane', 'tab', 'select'), pick: fc.nat(99) });
const ANY_INPUT = fc.oneof(...INPUTS, { arbitrary: STEPS, weight: 4 }, { arbitrary: PANE_INPUTS, weight: 9 });
const SEQUENCES = await fc.sample(
  fc.record({
    address: FIRST_ADDRESS,
    inputs: fc.array<ViewInput>(ANY_INPUT, { minLength: INPUTS_PER_SEQUENCE, maxLength: INPUTS_PER_SEQUENCE }),
  }),
  { seed: firstSeed(), numRuns: sampleSize(1, 50, 1) },
);

/** Steps through an election in the listing, which few random sequences do. */
const THROUGH_LISTING: (typeof SEQUENCES)[number] = {
  address: '#/run?servers=3',
  inputs: [{ kind: 'pane', pick: PANE_KEYS.indexOf('S') }, ...Array<Input>(8).fill({ kind: 'press', key: 'Shift →' })],
};

async function play(tab: Tab, input: ViewInput, page: HTMLElement): Promise<void> {
  if (input.kind === 'pane') pressKey(choose(PANE_KEYS, input.pick) ?? '');
  else if (input.kind === 'select') app().select({ kind: 'server', id: (input.pick % 3) + 1 });
  else if (input.kind === 'tab')
    fireEvent.click(choose([...page.querySelectorAll('.work [role="tab"]')], input.pick) ?? page);
  else await playInput(tab, input as Input);
}

/** Returns the texts whose nodes React holds, and would therefore miss once they are translated. */
function listBareTexts(page: HTMLElement): string[] {
  const bare: string[] = [];
  const walker = document.createTreeWalker(page, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const isHeld = Object.keys(node).some((key) => key.startsWith('__reactFiber'));
    if (isHeld && node.parentElement?.closest('svg, [data-whole], [translate="no"]') === null)
      bare.push(node.parentElement.outerHTML);
  }
  return bare;
}

beforeEach(async () => {
  // Modules stay loaded, so without this a sequence would play differently the first time.
  await Promise.all([scriptRuntimePort.load(), import('#features/practise/state/task-attempt.ts')]);
});

it.each([THROUGH_LISTING, ...SEQUENCES])(
  'shows the same texts under translation in sequence %$',
  async ({ address, inputs }) => {
    const tab = new Tab();
    onTestFinished(() => tab.close());
    await tab.load(address);

    const onCaughtError = vi.fn();
    const plain = render(<AppShell />, { onCaughtError }).container;
    const translated = render(<AppShell />, { onCaughtError }).container;
    onTestFinished(imitateTranslation(translated));

    for (const input of inputs) {
      await act(() => play(tab, input, plain));
      // The views that the input has opened load and compute now.
      await act(() => tab.settle());
      await act(() => tab.settle());

      expect(onCaughtError, JSON.stringify(input)).not.toHaveBeenCalled();
      expect(translated.textContent, JSON.stringify(input)).toBe(plain.textContent);
      expect(listBareTexts(plain)).toEqual([]);
    }
    expect(translated.querySelector('font > font')).not.toBeNull();
    cleanup();
  },
);
