import type { Scenario, StopJson } from '../../scenario/types.ts';
import { splitLines } from '../source-lines.ts';

export function hasNotes({ beats = [], script }: Scenario): boolean {
  const { narration } = splitLines(script?.text ?? '');
  return beats.some(({ notes }) => notes !== undefined) || narration.some(({ kind }) => kind === 'note');
}

/** Returns a copy without the speaker's notes. A script keeps its line numbers, by which its run refers to it. */
export function withoutNotes(scenario: Scenario): Scenario {
  const { beats, script } = scenario;
  const copy = { ...scenario };
  if (beats !== undefined) copy.beats = beats.map(({ notes: _, ...stop }): StopJson => stop);
  if (script === undefined) return copy;

  const lines = script.text.split('\n');
  for (const { kind, line } of splitLines(script.text).narration) if (kind === 'note') lines[line - 1] = '';
  return { ...copy, script: { ...script, text: lines.join('\n').trimEnd() } };
}
