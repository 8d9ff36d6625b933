import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { buildAskedTable } from '#languages/script/model/asked-table.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { interpreterPort } from '#scenario/code.ts';
import { runTimeline } from '../../run-timeline.ts';
import { editCode } from '../code/programs.ts';

beforeAll(interpreterPort.load);

const ANSWERS_ONLY_NEXT_TERM = {
  'preVote.refuse': 'return',
  'preVote.grant': 'if term == currentTerm + 1:\n  reply(term, true)',
};

/** C falls two terms behind A. */
const SCRIPT = `servers: A B C
with: preVote
C is isolated
A becomes leader
A commits k=5
A restarts
B becomes leader
B crashes
heal
will A become leader?`;

/** Returns what the line answers, and what the table below it says about A. */
function ask(code?: string): { readonly line: boolean; readonly table: boolean | undefined } {
  const compiled = compileScript(SCRIPT, code);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));

  const { scenario, world, lines } = compiled.value;
  const timeline = runTimeline(scenario, { steps: world.step });
  const { rows } = runToCompletion(buildAskedTable(timeline, world.step, lines.at(-1)));
  return { line: lines.at(-1)?.answer === 'yes', table: rows[0]?.canWin };
}

it('gives the same answer as the line, where edited code loses an election that the logs would win', () => {
  const code = editCode(ANSWERS_ONLY_NEXT_TERM, { preVote: true });
  expect(ask()).toEqual({ line: true, table: true });
  expect(ask(code)).toEqual({ line: false, table: false });
});
