import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { WrittenRun } from '../model/transcription/write-run.ts';
import type { ScriptTexts } from '../texts/types.ts';

/** Enough for all servers. A run can have any number of commands. */
const MAX_SUBJECTS = 9;

/** Says in one sentence each what a script has not kept of the run that it was written from. */
export function describeRunDifferences({ differences, names }: WrittenRun, texts: ScriptTexts): string[] {
  return differences.map(({ kind, hosts, operations }) => {
    const commands = new Set(operations.map((operation) => formatCommandLabel({ kind: 'client', operation })));
    const subjects = [...hosts.map((host) => names[host - 1] ?? formatAddress(host)), ...commands];

    const shown = subjects.slice(0, MAX_SUBJECTS);
    if (subjects.length > shown.length)
      shown.push(fillTemplate(texts.scriptTexts.moreCommands, { count: subjects.length - shown.length }));

    const values = { subjects: formatListWithAnd(shown, texts), count: subjects.length };
    return fillTemplateUnchecked(texts.scriptTexts.differences[kind], values);
  });
}
