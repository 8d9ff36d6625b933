import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { wrapText } from '#picture/layout/text-metrics.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { computeGraphLayout } from '#picture/story/layout.ts';
import { paintStory } from '#picture/story/painter.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { buildStory } from '#story/story.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';

function flatten(marks: readonly FigureMark[]): FigureMark[] {
  return marks.flatMap((mark) => (mark.kind === 'group' ? flatten(mark.marks) : mark));
}

/** Paints the rows of a script as the debugger does in a window of 1440x820. */
function paintRows(lines: readonly string[]) {
  const scenario = runToCompletion(compileIfValid(lines.join('\n')))?.scenario as Scenario;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: 100 });
  const story = buildStory(timeline, { lastStep: timeline.steps });

  const { items } = paintStory(story, computeGraphLayout([story], 680), { name: formatAddress, texts: en });
  return items.map(({ marks, top, bottom }) => ({
    height: bottom - top,
    words: flatten(marks).flatMap((mark) => (mark.kind === 'text' && mark.text.endsWith('.') ? mark.text : [])),
    arrows: flatten(marks).flatMap((mark) => (mark.kind === 'path' && mark.stroke === 'text-2' ? mark.d : [])),
  }));
}

it('gives rows of one line the same height, whatever their arrows', () => {
  const rows = paintRows(['5 servers', 'S1 wins', 'S1 commits x=1 with S2, S3', 'S1 crashes']).slice(0, 4);
  expect(rows.map(({ words }) => words.join(' '))).toEqual([
    'S1 wins term 1. S3’s vote decides it.',
    'S1 appends x=1.',
    'S1 copies x=1 to S2 and S3 and commits it. S1 tells C1.',
    'S1 crashes.',
  ]);
  expect(new Set(rows.map(({ height }) => height)).size).toBe(1);
});

it('leads an arrow over the marks in its way, and otherwise straight', () => {
  const [election, , commit] = paintRows(['3 servers', 'S1 wins', 'S1 commits x=1 with S3']);
  const isCurved = (path: string): boolean => path.includes('Q');
  expect(election?.arrows.map(isCurved)).toEqual([true, true]);
  expect(commit?.arrows.map(isCurved)).toEqual([false]);
});

it('says why votes were refused', () => {
  const rows = paintRows(['3 servers', 'S1 times out', 'S3 times out', 'S2 votes for S1', 'S2 refuses S3']);
  expect(rows.flatMap(({ words }) => words)).toContain('S2 refuses to vote for S3: it has already voted for S1.');
});

it('says that a reply was lost', () => {
  const rows = paintRows(['3 servers', 'S1 wins', 'S1 appends x=1', 'S1 replicates to S2, reply lost']);
  expect(rows.flatMap(({ words }) => words)).toContain('The reply from S2 to S1 is lost.');
});

it('keeps a comparison on one line', () => {
  expect(wrapText('is out of date (1 < 2).', 13, 115)).toEqual(['is out of date', '(1 < 2).']);
});
