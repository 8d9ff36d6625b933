import { assert, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { compileDraft, compileScript } from '#languages/script/model/compile.ts';
import { EXAMPLE_SCRIPTS } from '#languages/script/model/writing/examples.ts';
import { writeMessageFate } from '#languages/script/model/writing/message-fate.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { Timeline } from '#timeline/timeline.ts';

const { takeover, figure8, partition, splitVote, staleRead } = EXAMPLE_SCRIPTS;

it.each(Object.entries({ takeover, figure8, partition, splitVote, staleRead }))(
  'losing any message of the example %s changes one line into lines without a mistake, and keeps the others',
  (_, text) => {
    const compiled = compileScript(text);
    assert(compiled.ok);
    const timeline = Timeline.of(scenarioToSpec(compiled.value.scenario));
    timeline.extendTo({ steps: timeline.spec.actions.length });

    const envelopes = Array.from({ length: timeline.steps }, (__, before) => findReceivedAt(timeline, before + 1));
    const edits = envelopes.flatMap(
      (envelope) => (envelope && writeMessageFate(compiled.value, envelope, 'lost')) ?? [],
    );
    expect(edits.length).toBeGreaterThan(2);

    for (const { text: edited, firstLine, lastLine } of edits) {
      const lines = edited.split('\n');
      expect(edited).not.toBe(text);
      expect(lines.toSpliced(firstLine - 1, lastLine - firstLine + 1)).toEqual(
        text.split('\n').toSpliced(firstLine - 1, 1),
      );
      expect(runToCompletion(compileDraft(lines.slice(0, lastLine).join('\n'))).problems, edited).toEqual([]);
    }
  },
);
