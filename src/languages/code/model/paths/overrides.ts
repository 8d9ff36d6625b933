import { BROKEN_BY_FORCED_ANSWER } from '#engine/broken-rules/forced-answer.ts';
import type { PathRecorder } from '../language/interpreter.ts';
import type { HandledInput } from './replay.ts';

/**
 * A custom rule or a forced answer is not the listing's code, so its line takes the engine's outcome.
 *
 * For example, the user forces S2 to grant a vote. The engine records a decision by `voteRule` with the outcome true. The
 * line `if not mayVoteFor(…)` is annotated `!voteRule`, so it takes the value false, whatever the function returns.
 *
 * The two commit rules also choose an index, in an assignment before their condition.
 */
export function createOverride({ decisions, spec, outcome }: HandledInput): PathRecorder['override'] {
  const pending = [...decisions];

  return (line, details) => {
    const next = pending.find(({ decision }) => decision.rule === line.rule);
    if (next === undefined) return undefined;

    // This rule is asked once for each entry, and the others at most once for an input.
    if (line.id === 'append.conflict') pending.splice(pending.indexOf(next), 1);

    const { decision, custom } = next;
    const isCustom = line.addedBy?.kind === 'custom';
    if (!isCustom && decision.brokenBy !== BROKEN_BY_FORCED_ANSWER) return undefined;

    // The leader's index.
    if (line.id === 'commit.index' && decision.rule === 'commitRule') return decision.values.index;

    // A condition. A custom rule shows the values that it was given.
    const inputs = isCustom && custom !== null ? custom.inputs : {};
    for (const [name, value] of Object.entries(inputs)) details.push({ kind: 'named', name, value });
    if (line.holdsFor !== null) return decision.outcome === line.holdsFor;

    // The follower's index.
    if (line.id !== 'append.known') return undefined;
    if (isCustom) return spec.rules?.followerCommit?.(inputs);
    return decision.outcome ? outcome.state.raft.commitIndex : undefined;
  };
}
