import type { WrittenRun } from '../../run/transcription/write-run.ts';
import { fillTemplateUnchecked } from '../text.ts';
import type { TextTemplates } from '../texts.ts';
import { formatListWithAnd } from './event-context.ts';

/** Says in one sentence each what a script has not kept of the run that it was written from. */
export function describeRunDifferences({ differences, names }: WrittenRun, texts: TextTemplates): string[] {
  return differences.map(({ kind, servers }) => {
    const list = formatListWithAnd(
      servers.map((server) => names[server - 1] ?? ''),
      texts,
    );
    return fillTemplateUnchecked(texts.scriptTexts.differences[kind], { servers: list, count: servers.length });
  });
}
