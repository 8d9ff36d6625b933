import { render, screen, within } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { PrintedAnswer, PrintedQuestion } from '#features/export/quiz/printed-question.tsx';
import { quizToCsv, quizToGift } from '#features/export/quiz/quiz-files.ts';
import type { QuizItem } from '#features/export/quiz/quiz-item.ts';
import { buildQuizItems } from '#features/export/quiz/quiz-items.ts';
import { premises } from '#features/export/texts/en/premises.ts';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import { openText } from '#languages/script/page/editing.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { getActiveQuestion } from '#page/scene/quiz.ts';
import { discloseScenario } from '#page/sharing/disclosure.ts';
import { applyLinkLanguage, openUrlHash } from '#page/sharing/open-link.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { createSceneTextLocalizer } from '#page/store/texts.ts';
import { COURSE_CHAPTERS } from '#scenario/library/course.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { en } from '#texts/en/index.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import type { Language } from '#texts/index.ts';
import { app, openSceneAt } from '../../../page/page.tsx';
import { importGift } from './moodle.ts';

beforeEach(async () => {
  await scriptRuntimePort.load();
});

function exportOpenRun(language: Language = 'en') {
  const localize = createSceneTextLocalizer(language, undefined);
  return buildQuizItems(app(), { texts: getPicturesTexts(language), localize, name: getHostNamer(app().scenario) });
}

/** " / " separates the lines. */
function exportScript(script: string) {
  openText(script.replaceAll(' / ', '\n'));
  expect(getDraft(app().scriptDraft ?? '').problems).toEqual([]);
  return exportOpenRun();
}

function showInMoodle(item: QuizItem): HTMLElement {
  const stem = document.createElement('div');
  stem.innerHTML = at(importGift(quizToGift('Quiz', [item], en.quiz)).questions, 0).stem;
  return stem;
}

function readInMoodle(item: QuizItem): string {
  const readRow = (row: Element): string => [...row.children].map((cell) => cell.textContent).join(' | ');
  const blocks = [...showInMoodle(item).querySelectorAll('p, li, tr')];
  return blocks.map((block) => (block.localName === 'tr' ? readRow(block) : block.textContent)).join('\n');
}

it.each([
  [
    'the same words at two moments',
    'servers: A B C / A wins / A commits k=1 with B / can C win? / A replicates to C / A crashes / can C win?',
  ],
  [
    'switches, a broken rule and a cut',
    'servers: 3 / with: preVote / break: longerLogWins / S1 wins / S1 cannot reach S3 / S1 appends k=1 / is k=1 safe?',
  ],
  ['starting logs and an attempt', 'A: 1 2 / B: 1 2 / C: 1 1 1 / who can win? / C tries to become leader / can B win?'],
  [
    'a snapshot and a joint configuration',
    'servers: 3 / S1 wins / S1 commits k=1 / S1 takes a snapshot / S1 changes the members to S1 S4 S5 / can S2 win?',
  ],
  ['a delayed message', 'servers: 3 / S1 wins / S1 appends k=1 / S1 replicates to S2, delayed / is k=1 committed?'],
  ['a hidden log', 'servers: 3 / S1 wins / S1 commits k=1 with S2 / S3 does not have k=1 / does S3 have k=1?'],
  ['a hidden role', 'servers: 3 / S1 wins / S1 is isolated / S2 wins / is S1 leader?'],
])('gives a script’s question its premises: %s', async (_, script) => {
  const items = await exportScript(script);
  expect(items.map((item) => `${readInMoodle(item)}\n→ ${item.right}`).join('\n\n')).toMatchSnapshot();
});

it('gives a scene’s question the logs, and the commit indexes only if its stop shows them', async () => {
  await openSceneAt('last-trap');
  const [aboutCommit, aboutElection] = (await exportOpenRun()).map(readInMoodle);
  expect(aboutCommit).toMatch(/S5 \| crashed .* 3: x=3/);
  expect(aboutCommit).not.toContain('commitIndex');
  expect(aboutElection).toContain('commitIndex');
});

it.each([
  ['who-resets-the-timer', premises.caveats.timing],
  ['disk-and-network', premises.caveats.timing],
  ['vector-clocks', premises.caveats.picture],
  ['half-copied', null],
])('says whether the question of %s needs its link', async (scene, caveat) => {
  await openSceneAt(scene);
  const item = at(await exportOpenRun(), 0);
  expect(item.caveat).toBe(caveat);
  expect(showInMoodle(item).querySelectorAll('a')).toHaveLength(caveat === null ? 0 : 1);
});

const TAUGHT_SCENES = new Set([
  ...NAMED_PLAYLISTS.lecture.map(({ id }) => id),
  ...COURSE_CHAPTERS.map(({ scene }) => scene),
]);

it.each([
  [
    'en',
    /\b(?:arrows?|arcs?|blue|grey|bold|box|bar|dashed|tinted|The lock)\b|× means/,
    'S1 has a snapshot up to index 4',
  ],
  ['zh-Hans', /箭头|弧|[蓝灰底]色|粗体|方[框块]|[虚竖]线|锁标记|× 表示/, 'S1 有一个快照，到索引 4'],
] as const)('exports the lecture and the course without remarks on the picture: %s', async (language, drawn, fact) => {
  await applyLinkLanguage(language);
  const lines: string[] = [];
  for (const scene of TAUGHT_SCENES) {
    await openSceneAt(scene);
    for (const item of await exportOpenRun(language)) lines.push(...readInMoodle(item).split('\n'), item.because);
  }

  expect(lines.filter((line) => drawn.test(line))).toEqual([]);
  expect(lines).toContainEqual(expect.stringContaining(fact));
});

it('exports an author’s own sentences unchanged', async () => {
  const items = await exportScript('say: Each box in the rack is a server. / S1 wins / can S2 win?');
  expect(readInMoodle(at(items, 0))).toContain('Each box in the rack is a server.');
});

it('links to every question of a script, and of a script in the library', async () => {
  const own = await exportScript('S1 wins / can S2 win? / S1 commits k=1 with S3 / can S2 win? / who can win?');
  await openSceneAt('voting-from-a-snapshot');
  for (const { link, stopIndex } of [...own, ...(await exportOpenRun())]) {
    await openUrlHash(new URL(link).hash);
    expect(getActiveQuestion(app())).toEqual({ stopIndex, stage: 'asked' });
  }
});

it.each([
  ['k=1 is not committed?', 'Is k=1 committed?', 'Yes'],
  ['k=1 is uncommitted?', 'Is k=1 committed?', 'Yes'],
  ['c lacks k=1?', 'Does c have k=1?', 'No'],
  ['b and c do not have k=1?', 'Do b and c have k=1?', 'No'],
  ['k=1 is not lost?', 'Is k=1 lost?', 'No'],
  ['nobody has k=1?', 'Is k=1 lost?', 'No'],
  ['a is no longer leader?', 'Is a a leader?', 'Yes'],
  ['is k=1 committed?', 'Is k=1 committed?', 'Yes'],
  ['say: Is k=1 still open? / k=1 is not committed?', 'Is k=1 committed?', 'Yes'],
])('asks “%s” in the words that its key answers', async (line, question, right) => {
  expect(await exportScript(`servers: a b c / a wins / a commits k=1 with b / ${line}`)).toMatchObject([
    { question, right },
  ]);
});

it('prints the steps as a list, in which a say: adds to its step', async () => {
  const item = at(await exportScript('S1 wins / S1 commits k=1 / say: Bad luck. / S1 crashes / who can win?'), 0);
  render(<PrintedQuestion number={1} item={item} />);
  const steps = within(screen.getByRole('list')).getAllByRole('listitem');
  expect(steps.map((step) => step.textContent)).toEqual(['S1 wins.', 'S1 commits k=1.', 'S1 crashes. Bad luck.']);
});

it('keeps users’ text as text in every format', async () => {
  const typed = '<img src=x> {=a~b} #### &lt; \\n';
  app().openScenario(
    {
      raftlight: 1,
      servers: [{ id: 'S1', label: '<u>{=' }],
      beats: [
        { at: 1, text: { en: typed } },
        { at: 2, text: { en: typed }, question: { en: typed }, because: { en: typed }, tap: { servers: 'up' } },
      ],
    },
    { kind: 'custom' },
  );
  const item = at(await exportOpenRun(), 0);
  const paper = render(
    <>
      <PrintedQuestion number={1} item={item} />
      <PrintedAnswer number={1} item={item} title={typed} />
    </>,
  );

  for (const shown of [showInMoodle(item), paper.container]) {
    expect(shown.querySelector('img, u')).toBeNull();
    expect(shown.querySelector('ol > li')?.textContent).toBe(typed);
    expect(shown.querySelector('table')).toHaveTextContent('<u>{=');
  }
  expect(quizToCsv(en.quiz.columns, [item])).toContain(`1. ${typed}`);
});

const ANNOTATED = `A secret before the block
\`\`\`
# The title
servers: 3 # secret
# note: secret
S1 wins // secret
note: secret
say: Entry #1 # stays
S1 appends k=1 ＃ secret
S1 replicates entry #1 to S2 # secret #2
// secret
can S3 win?
\`\`\``;

it('leaves notes and comments out of a question and its link, and keeps the run', async () => {
  const item = at(await exportScript(ANNOTATED), 0);
  const original = app().scenario;
  expect(await openUrlHash(new URL(item.link).hash)).toEqual({ kind: 'fine' });
  expect(JSON.stringify([item, app().scenario])).not.toContain('secret');

  const text = app().scenario.script?.text ?? '';
  expect(text).toContain('say: Entry #1 # stays');
  expect(getDraft(text).scenario).toEqual(await discloseScenario(original, 'students'));
});

it('numbers the choices on paper and in CSV if servers have letters as names', async () => {
  const item = at(await exportScript('servers: A B C / A wins / A commits x=1 / is x=1 committed?'), 0);
  render(<PrintedQuestion number={7} item={item} />);
  render(<PrintedAnswer number={7} item={item} />);

  expect(screen.getAllByText(`1. ${item.right}`)).toHaveLength(2);
  expect(quizToCsv(en.quiz.columns, [item])).toContain(`${en.quiz.columns[1]},1,2,`);
});
