import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { beforeEach, expect, it } from 'vitest';
import { requestScriptSearch } from '#features/find-run/state/script-search-request.ts';
import { labels } from '#features/find-run/texts/en/labels.ts';
import { ScriptSearchSlot } from '#features/find-run/view/script-search-slot.tsx';
import { openDefaultRun } from '../../page/page.tsx';
import { en } from './texts.ts';

const messages = en.findRun.script;
const ONE_LEADER = 'servers: A B C\nbreak: voteTwice\nA wins with B';

beforeEach(() => {
  openDefaultRun({}, 0);
  requestScriptSearch(undefined);
});

function Editor({ initial }: { readonly initial: string }) {
  const [text, setText] = useState(initial);
  return (
    <>
      <textarea value={text} onChange={({ target }) => setText(target.value)} />
      <ScriptSearchSlot text={text} asksForOutcome={false} edit={(edit) => setText(edit.text)} />
    </>
  );
}

const getText = (): string => screen.getByRole<HTMLTextAreaElement>('textbox').value;
const click = async (name: string) => userEvent.click(await screen.findByRole('button', { name }));

async function tryToBreak(text: string): Promise<void> {
  render(<Editor initial={text} />);
  await click(labels.breakScript);
}

it('offers lines that continue the script, adds them, and takes them back', async () => {
  await tryToBreak(ONE_LEADER);
  const offered = (await screen.findByText(/C becomes leader/, { selector: 'pre' })).textContent;
  await click(messages.add);
  // The lines include a check, so no count of steps would fit them.
  expect(getText()).toBe(`${ONE_LEADER}\n${offered}`);
  expect(screen.getByRole('status').textContent).not.toMatch(/\d/);
  expect(getText()).toMatch(new RegExp(`^${ONE_LEADER}\n.*C becomes leader`, 's'));

  await click(messages.undo);
  expect(getText()).toBe(ONE_LEADER);

  await userEvent.type(screen.getByRole('textbox'), '\n');
  expect(screen.queryByRole('button', { name: messages.add })).toBeNull();
});

it('adds the lines at once after “What if it did?”', async () => {
  render(<Editor initial={ONE_LEADER} />);
  act(() => requestScriptSearch({ text: ONE_LEADER, addsLines: true }));
  await screen.findByRole('button', { name: messages.undo });
  expect(getText()).toContain('C becomes leader');
});

it('says that it was stopped, and not that there is nothing to find', async () => {
  await tryToBreak('S1 wins');
  await click(en.findRun.stop);
  expect(screen.getByRole('status')).toHaveTextContent(new RegExp(en.findRun.stopped(7).replace('7', String.raw`\d+`)));
  expect(screen.getByRole('button', { name: en.findRun.again })).toBeVisible();
});

it.each([
  ['S1 wins\nS2 commits x=1', messages.stops(2)],
  ['S1 wins\nS1 winns', messages.stops(2)],
  [`${ONE_LEADER}\nC wins with B`, messages.isBroken(4)],
])('does not search after %j', async (text, reason) => {
  await tryToBreak(text);
  expect(await screen.findByText(reason)).toBeVisible();
});
