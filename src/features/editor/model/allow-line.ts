import { EVERYONE_ELSE, type Instruction, type PlannedInstruction } from '#analysis/questions/instructions.ts';
import { at } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { type CompiledScript, compileDraft } from '#languages/script/model/compile.ts';
import { parseLine } from '#languages/script/model/parse.ts';
import { splitLines } from '#languages/script/model/source-lines.ts';
import { formatLine } from '#languages/script/model/writing/format-instructions.ts';
import type { ServerId } from '#raft/configuration.ts';

export interface ChangedScript {
  readonly text: string;
  /** The line that was refused. */
  readonly line: number;
}

function* compileIfAllowed(lines: readonly string[]): Job<CompiledScript | null> {
  const { script, problems } = yield* compileDraft(lines.join('\n'));
  return problems.length === 0 && script?.lines.at(-1)?.status !== 'refused' ? script : null;
}

/** Looks for a broken rule under which a script's refused line happens. */
export function* findAllowingRule(text: string, { lines }: Pick<CompiledScript, 'lines'>): Job<ChangedScript | null> {
  const [first] = lines;
  const refused = lines.at(-1);
  if (first === undefined || refused?.status !== 'refused') return null;

  for (const rule of BROKEN_RULE_NAMES) {
    const changed = text.split('\n').toSpliced(first.line - 1, 0, `break: ${rule}`);
    const line = refused.line + 1;
    if ((yield* compileIfAllowed(changed.slice(0, line))) !== null) return { text: changed.join('\n'), line };
  }
  return null;
}

/** Writes an instruction that Raft has refused as the line that forces it. Null if there is no such line. */
function formatForcedInstruction(instruction: Instruction, names: readonly string[]): string | null {
  const name = (server: ServerId): string =>
    names[server - 1] ?? (server === EVERYONE_ELSE ? 'everyone' : 'the leader');
  const format = (forced: PlannedInstruction): string => formatLine([forced], name);

  if (instruction.kind === 'vote' && instruction.term === null) return format({ ...instruction, kind: 'voteAnyway' });
  if (instruction.kind === 'campaign' && instruction.term === null)
    return format({ kind: 'timeOutAnyway', server: instruction.server });
  if (instruction.kind === 'refuse') return format({ ...instruction, kind: 'refuseAnyway' });
  if (instruction.kind !== 'commit' && instruction.kind !== 'replicate') return null;

  if (instruction.isExclusive === true || (instruction.except ?? []).length > 0) return null;
  if (instruction.kind === 'commit')
    return instruction.appends === 'unknown' ? format({ ...instruction, kind: 'commitAnyway' }) : null;
  return instruction.fate === null ? format({ ...instruction, kind: 'replicateAnyway', fate: null }) : null;
}

/** Returns the script with `anyway` in its refused line, if that makes the line happen. */
export function* findForcedLine(
  text: string,
  { lines, writtenNames }: Pick<CompiledScript, 'lines' | 'writtenNames'>,
): Job<ChangedScript | null> {
  const refused = lines.at(-1);
  const source = splitLines(text).lines.find(({ line }) => line === refused?.line);
  if (refused?.status !== 'refused' || source === undefined) return null;

  // The user's own words are kept if they take an "anyway".
  const candidates = [source.text.replace(/[.!]?$/, ' anyway')];
  const [instruction, ...more] = parseLine(source, writtenNames).clauses.flatMap(({ instructions }) => instructions);
  const respelled =
    instruction !== undefined && more.length === 0 ? formatForcedInstruction(instruction, writtenNames) : null;
  if (respelled !== null) candidates.push(respelled);

  const { line } = source;
  const original = text.split('\n');
  for (const candidate of candidates) {
    const changed = original.with(
      line - 1,
      at(original, line - 1).replace(source.text, () => candidate),
    );
    if ((yield* compileIfAllowed(changed.slice(0, line))) !== null) return { text: changed.join('\n'), line };
  }
  return null;
}
