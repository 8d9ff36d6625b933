import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import BreakpointsPane from '#features/debugger/breakpoints/breakpoints-pane.tsx';
import { serializeQueries } from '#page/store/breakpoints/debug-queries.ts';
import { parseQueries } from '#page/store/breakpoints/parse-queries.ts';
import { en } from '../../english.ts';
import { app, openDefaultRun } from '../../page/page.tsx';

const labels = en.dialogs.breakpoints;

beforeEach(() => {
  openDefaultRun();
  render(<BreakpointsPane />);
});

async function add(source: string): Promise<void> {
  await userEvent.click(screen.getByRole('textbox'));
  await userEvent.paste(source);
  await userEvent.click(screen.getByRole('button', { name: labels.add }));
}

it('shows each breakpoint’s own first hit after another one is removed', async () => {
  await add('S1.commitIndex > 1');
  await add('S2.commitIndex > 1');
  await userEvent.tripleClick(screen.getByLabelText(labels.fromHitOf('S1.commitIndex > 1')));
  await userEvent.keyboard('3');
  expect(app().breakpoints.map(({ fromHit }) => fromHit)).toEqual([3, 1]);

  await userEvent.click(screen.getByRole('button', { name: labels.removeThis('S1.commitIndex > 1') }));
  expect(screen.getByLabelText(labels.fromHitOf('S2.commitIndex > 1'))).toHaveValue(1);
});

it('refuses a breakpoint that is already in the list, and says so', async () => {
  await add('S1.commitIndex > 1');
  await add('S1.commitIndex>1');
  expect(app().breakpoints).toHaveLength(1);
  expect(document.body).toHaveTextContent(en.queries.duplicate);
});

it.each(['S3 crashes', 'z=3 is committed'])('shows “%s” as typed, also after it has been stored', async (phrase) => {
  await add(phrase);
  expect(screen.getByRole('checkbox', { name: labels.isOn(phrase) })).toBeChecked();

  const { queries } = parseQueries(serializeQueries(app()), app());
  expect(queries.breakpoints.map(({ trigger }) => trigger.getLabel(app()))).toEqual([phrase]);

  await add(phrase);
  expect(app().breakpoints).toHaveLength(1);
});
