import { fail, ok, type Result } from '#base/result.ts';
import { alignLines } from './align.ts';
import { isOwnProgram, toOwnLines } from './authorship.ts';
import { checkListing } from './checks/check.ts';
import type { CodeProblem } from './language/problems.ts';
import { parseProgram } from './language/source-text.ts';
import { assembleListing, getListing, type Listing, type ListingSwitches, type Program } from './listing.ts';
import { stepProgram } from './runtime/step.ts';
import { hasSnapshotHandler } from './snapshot-use.ts';

/** A program or its errors. A text with errors has warnings too, so that its author can fix everything at once. */
type Compiled = Result<Program, readonly CodeProblem[]> & Pick<Program, 'warnings'>;

/** A cache of the latest programs, since scripts and searches turn one scenario into many specs. */
const recent: { readonly text: string; readonly raft: Listing; readonly compiled: Compiled }[] = [];
const CACHE_SIZE = 8;

/** Reads and checks a program. The switches choose the listing that it is compared with, and do not change its meaning. */
export function compileProgram(text: string, switches: ListingSwitches): Compiled {
  const raft = getListing(switches);
  const cached = recent.find((each) => each.raft === raft && each.text === text);
  if (cached !== undefined) return cached.compiled;

  const compiled = compile(text, switches);
  recent.unshift({ text, raft, compiled });
  recent.splice(CACHE_SIZE);
  return compiled;
}

function compile(text: string, switches: ListingSwitches): Compiled {
  const parsed = parseProgram(text);
  const { lines } = parsed;

  const hasSnapshots = hasSnapshotHandler(lines);
  const raft = getListing({ ...switches, snapshots: hasSnapshots, stickiness: false, pipelining: false, reads: 'log' });
  const aligned = alignLines(raft.lines, lines);
  const isOwn = isOwnProgram(text, aligned);
  const listing = assembleListing(isOwn ? toOwnLines(aligned) : aligned);
  const { errors, warnings } = checkListing(listing, parsed);
  if (errors.length > 0) return { ...fail(errors), warnings };

  const isUnchanged = !isOwn && aligned.every(({ addedBy, removedBy }) => (removedBy ?? addedBy)?.kind !== 'edit');
  const step: Program['step'] = (task) => stepProgram(listing, task);
  const program: Program = { text, listing, warnings, hasSnapshots, isOwn, isUnchanged, step };
  return { ...ok(program), warnings };
}
