import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { Headline, HeadlineAnnouncer } from '#page/headline/headline.tsx';
import { Sentence } from '#page/headline/sentence.tsx';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { app, applyActions, openDefaultRun, seekToMs, world } from '../page.tsx';

const actions = [{ at: 200, do: 'submit', client: 'C1', command: 'set x 7', server: 'S1' }] as const;
const looks = () =>
  [...document.querySelectorAll<HTMLElement>('.mention')].map(
    (mention) => `${mention.textContent} ${mention.dataset['look'] ?? 'server'}`,
  );

it('draws servers and entries as they are at the cursor, and leaves the words as they were', () => {
  const text = 'S1 sends x=7 to S2, not x=77 or S12. S1’s entry is x=7.';
  openDefaultRun({ actions }, 215);
  const { container } = render(<Sentence>{text}</Sentence>);
  expect(container.textContent).toBe(text);
  expect(looks()).toEqual(['S1 server', 'x=7 uncommitted', 'S2 server', 'x=7 uncommitted']);
  seekToMs(300);
  expect(looks()).toContain('x=7 committed');
});

it('finds names in Chinese, which has no spaces around them', () => {
  openDefaultRun({ actions }, 215);
  render(<Sentence>服务器S1复制x=7。</Sentence>);
  expect(looks()).toEqual(['S1 server', 'x=7 uncommitted']);
});

it('leaves the members of a configuration plain', () => {
  openDefaultRun({ actions }, 215);
  render(<Sentence>{'S1 appends the joint configuration {S1, S2} | {S1, S2, S3} for S3.'}</Sentence>);
  expect(looks()).toEqual(['S1 server', 'S3 server']);
});

it.each([
  ['a', 'Follower [a] missed a request, so L sends each follower a copy.'],
  ['a', '[a] voted after a 5 ms pause, and [a] has a success, like [a] and d, or [a].'],
  ['a', '跟随者 [a] 缺少条目。'],
  ['A', '[A] wins term 1. A majority agreed, so [A] did not wait.'],
])('tells a server named %s from the article: %s', (label, expected) => {
  openDefaultRun({ servers: [{ id: 'S1', label }, { id: 'S2' }, { id: 'S3' }] });
  const { container } = render(<Sentence>{expected.replace(/[[\]]/g, '')}</Sentence>);
  const marked = container.innerHTML.replace(/<span class="mention[^>]*>(\w)/g, '[$1]').replace(/<[^>]*>/g, '');
  expect(marked).toBe(expected);
});

it('highlights what the pointer is on', async () => {
  openDefaultRun({ actions }, 215);
  render(<Sentence>S2 waits for x=7.</Sentence>);
  await userEvent.hover(screen.getByText('S2'));
  expect(app().hover).toEqual({ kind: 'server', id: 2 });
  await userEvent.hover(screen.getByText('x=7'));
  expect(app().hover).toMatchObject({ kind: 'entry', term: 1 });
});

it.each([
  [190, fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 })],
  [215, fillTemplate(en.story.clients.sends, { client: 'C1', command: 'x=7', server: 'S1' })],
  [230, fillTemplate(en.story.headlines.copiesToAll, { leader: 'S1', entries: 'x=7' })],
  [246, fillTemplate(en.story.logs.commits, { leader: 'S1', entries: 'x=7' })],
])('during playback at %i ms, says and announces the current fact', (atMs, sentence) => {
  openDefaultRun({ actions }, atMs);
  act(() => app().play());
  render(
    <>
      <Headline />
      <HeadlineAnnouncer />
    </>,
  );
  expect(screen.getByRole('heading')).toHaveTextContent(sentence);
  expect(screen.getByRole('status')).toHaveTextContent(sentence);
});

it('does not break an equation across lines', () => {
  openDefaultRun();
  expect(render(<Sentence>It has y = 9.</Sentence>).container.textContent).toBe('It has y\u00a0=\u00a09.');
});

it('does not say that an entry is copied to a follower whose request was dropped', () => {
  openDefaultRun({ actions }, 215);
  const toS3 = messagesInFlight(world()).filter(({ to }) => to === 3);
  applyActions(...toS3.map((message) => ({ do: 'drop', message }) as const));
  seekToMs(232);
  render(<Headline />);
  expect(screen.getByRole('heading')).toHaveTextContent('S1 sends x=7 to S2, S4 and S5.');
});
