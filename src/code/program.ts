import { fail, ok, type Result } from '#base/result.ts';
import { alignLines } from './align.ts';
import { isOwnProgram, toOwnLines } from './authorship.ts';
import { checkListing } from './check.ts';
import { CodeError, type CodeProblem } from './language/problems.ts';
import { parseSourceText, type SourceLine } from './language/source-text.ts';
import { assembleListing, getListing, type Listing, type ListingSwitches, type Program } from './listing.ts';
import { stepProgram } from './runtime/step.ts';
import { hasSnapshotHandler } from './snapshot-use.ts';

type Compiled = Result<Program, readonly CodeProblem[]>;

/** Scripts and searches turn one scenario into many specs, so the latest programs are cached. */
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
  let lines: SourceLine[];
  try {
    lines = parseSourceText(text);
  } catch (error) {
    if (error instanceof CodeError) return fail([error.toProblem(1)]);
    throw error;
  }

  const hasSnapshots = hasSnapshotHandler(lines);
  const raft = getListing({ ...switches, snapshots: hasSnapshots, pipelining: false });
  const aligned = alignLines(raft.lines, lines);
  const isOwn = isOwnProgram(text, aligned);
  const listing = assembleListing(isOwn ? toOwnLines(aligned) : aligned);
  const { errors, warnings } = checkListing(listing);
  if (errors.length > 0) return fail(errors);

  return ok({ text, listing, warnings, hasSnapshots, isOwn, step: (task) => stepProgram(listing, task) });
}
