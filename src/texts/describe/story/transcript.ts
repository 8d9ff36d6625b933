import { US_PER_MS } from '#base/time.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import { entriesOf, type Log } from '#raft/log.ts';
import { getMainStep } from '#story/facts/row-facts.ts';
import type { Story } from '#story/story.ts';
import { fillTemplate } from '../../template.ts';
import type { StoryTextContext } from './context.ts';
import { getScriptLineLabel } from './context.ts';
import { describeInitialNotes } from './notes.ts';
import { describeStoryItem } from './story.ts';

/** Returns a story as lines of plain text: each row after its time or script line, `+` before a fold and `!` before a note. */
export function formatTranscript(story: Story, context: StoryTextContext): string[] {
  const lines = story.items.flatMap((item): (readonly [margin: string, text: string])[] => {
    const { sentence, notes } = describeStoryItem(item, context);
    if (item.kind === 'quiet') return [['', `(${sentence})`]];
    if (item.kind === 'fold') return [['+', sentence]];
    const { atUs, scriptLine } = getMainStep(item, story.timeline);
    const margin =
      scriptLine === null ? `${Math.round(atUs / US_PER_MS)} ms` : `${getScriptLineLabel(context)} ${scriptLine}`;
    const row = [margin, sentence] as const;
    return [row, ...notes.map((note) => ['!', note] as const)];
  });
  const initial = describeInitialNotes(story, context).map((text) => ['!', text] as const);
  const width = lines.reduce((widest, [margin]) => Math.max(widest, margin.length), 1);
  return [...initial, ...lines].map(([margin, text]) => `${margin.padStart(width)}  ${text}`);
}

/** Of a longer log, only the end is listed. */
const MAX_LISTED_ENTRIES = 12;

/** Returns each server's state and log after a step as lines of plain text. Empty for a small protocol. */
export function formatLogs(step: number, { timeline, name, texts }: StoryTextContext): string[] {
  const { finalLogs } = texts.story;
  const lines = listServerHosts(timeline.worldAt(step)).map(({ up, state: { raft } }) => {
    const values = {
      who: name(raft.id),
      term: raft.currentTerm,
      role: texts.common.roles[raft.role],
      index: raft.commitIndex,
    };
    return {
      state: fillTemplate(up ? finalLogs.running : finalLogs.crashed, values),
      log: formatLog(raft.log, texts, name),
    };
  });
  if (lines.length === 0) return [];

  const width = Math.max(...lines.map(({ state }) => state.length));
  return [finalLogs.heading, ...lines.map(({ state, log }) => `  ${state.padEnd(width)}  ${log}`)];
}

export function formatLog(
  log: Log,
  { story: { finalLogs } }: StoryTextContext['texts'],
  name: StoryTextContext['name'],
): string {
  if (log.lastIndex === 0) return finalLogs.empty;
  const index = Math.max(log.baseIndex, log.lastIndex - MAX_LISTED_ENTRIES);
  const cells = entriesOf(log.range(index + 1, log.lastIndex)).map(
    ({ term, command }) => `[${term} ${formatCommandLabel(command, name)}]`,
  );
  if (index > 0)
    cells.unshift(fillTemplate(index === log.baseIndex ? finalLogs.snapshot : finalLogs.omitted, { index }));
  return cells.join(' ');
}
