import { render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { buildScenarioFile } from '../../../src/page/state/share.ts';
import { parseScenario } from '../../../src/run/scenario/parse.ts';
import AuthorWindow from '../../../src/tools/lecture/scene-editor-dialog.tsx';
import { app, applyActions, openDefaultRun, replaceFieldText, seekToMs } from '../../page/page.tsx';

beforeEach(() => openDefaultRun({}, 300));

it('creates a scene from the run, with stops at the cursor and a question that the run decides', async () => {
  render(<AuthorWindow />);
  await userEvent.click(screen.getByRole('button', { name: 'Play it and check' }));
  expect(screen.getByRole('alert')).toHaveTextContent('There is no stop yet.');
  await userEvent.type(screen.getByRole('textbox', { name: 'Title of the scene' }), 'Mine');
  await userEvent.click(screen.getByRole('button', { name: 'Add a stop here' }));
  const text = screen.getByRole('textbox', { name: 'What to say' });
  await replaceFieldText(text, 'Somebody leads.');
  await userEvent.type(screen.getByRole('textbox', { name: 'Question' }), 'Who?');
  await userEvent.click(screen.getByRole('button', { name: 'Add a choice' }));
  const holds = screen.getAllByRole('textbox', { name: /is right if$/ });
  expect(holds).toHaveLength(2);
  const [a, b] = holds as [HTMLElement, HTMLElement];
  await replaceFieldText(a, 'leadr(S1)');
  expect(screen.getByRole('alert')).toHaveTextContent('There is no “leadr”. Did you mean “leader”?');
  await replaceFieldText(a, 'leader(S1)');
  await replaceFieldText(b, 'count(role == "leader") == 1');
  await userEvent.click(screen.getByRole('button', { name: 'Play it and check' }));
  expect(screen.getByRole('alert')).toHaveTextContent(
    'Stop 1: 2 choices are right at once when the question is decided.',
  );
  await replaceFieldText(b, 'count(role == "leader") == 0');
  await userEvent.click(screen.getByRole('button', { name: 'Play it and check' }));
  expect(screen.getByText(/^Nothing is missing/)).toBeInTheDocument();
  const saved = parseScenario(buildScenarioFile().text);
  expect(saved.ok && saved.value.beats?.[0]).toMatchObject({
    text: { en: 'Somebody leads.' },
    question: { en: 'Who?' },
    choices: [{ holds: 'leader(S1)' }, { holds: 'count(role == "leader") == 0' }],
  });
});

it('reports which step of the run is impossible', async () => {
  applyActions({ do: 'restart', server: 2 });
  render(<AuthorWindow />);
  await userEvent.click(screen.getByRole('button', { name: 'Play it and check' }));
  const problems = within(screen.getByRole('alert'));
  expect(problems.getByText(/^Event \d+: “restart” does nothing there: it is running\./)).toBeInTheDocument();
});

it('keeps the stops in the order of the run', async () => {
  render(<AuthorWindow />);
  await userEvent.click(screen.getByRole('button', { name: 'Add a stop here' }));
  seekToMs(100);
  await userEvent.click(screen.getByRole('button', { name: 'Add a stop here' }));
  const [first, second] = app().scenario.beats ?? [];
  expect(first).toMatchObject({ at: 100 });
  expect(second).toMatchObject({ at: 300 });
});

it('asks for an answer in the picture, and replies to a wrong one', async () => {
  render(<AuthorWindow />);
  await userEvent.click(screen.getByRole('button', { name: 'Add a stop here' }));
  await userEvent.type(screen.getByRole('textbox', { name: 'Question' }), 'Who could win?');
  await userEvent.click(screen.getByRole('button', { name: 'Add a choice' }));
  await replaceFieldText(screen.getByRole('textbox', { name: /somebody chooses B/ }), 'No.');
  expect(app().scenario.beats?.[0]?.choices?.[1]).toMatchObject({ reply: { en: 'No.' } });

  await userEvent.selectOptions(screen.getByRole('combobox', { name: 'People answer by' }), 'servers');
  const condition = screen.getByRole('textbox', { name: /^Right are all servers/ });
  await replaceFieldText(condition, 'term');
  expect(screen.getByRole('alert')).toBeInTheDocument();
  await replaceFieldText(condition, 'role == "follower"');
  await userEvent.click(screen.getByRole('button', { name: 'Reply to a wrong answer' }));
  await replaceFieldText(screen.getByRole('textbox', { name: 'Wrong answer' }), 's3, s2');
  await replaceFieldText(screen.getByRole('textbox', { name: 'What to say to it' }), 'Look again.');
  const [beat] = app().scenario.beats ?? [];
  expect(beat).not.toHaveProperty('choices');
  expect(beat?.tap).toEqual({
    servers: 'role == "follower"',
    replies: [{ to: ['S2', 'S3'], says: { en: 'Look again.' } }],
  });

  // Going back restores the text entered earlier.
  const ways = screen.getByRole('combobox', { name: 'People answer by' });
  await userEvent.selectOptions(ways, 'choices');
  expect(app().scenario.beats?.[0]?.choices?.[1]).toMatchObject({ reply: { en: 'No.' } });
  await userEvent.selectOptions(ways, 'servers');
  expect(app().scenario.beats?.[0]).toEqual(beat);
});

it('lets readers discover which rule is broken', async () => {
  openDefaultRun({ broken: ['voteTwice'] }, 300);
  render(<AuthorWindow />);
  const secret = screen.getByRole('checkbox', { name: /^Do not say which rules/ });
  await userEvent.click(secret);
  expect(parseScenario(buildScenarioFile().text)).toMatchObject({
    value: { secret: true, broken: ['voteTwice'] },
  });
  await userEvent.click(secret);
  expect(buildScenarioFile().text).not.toContain('secret');
});
