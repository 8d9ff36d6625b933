import { assert } from '#base/assert.ts';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { NO_OP } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import { listServerIds, type MoveContext } from './move.ts';

/** Samples a manual edit with a value near the server's own. The engine may still refuse it. */
export function sampleEdit({ run, random }: MoveContext, server: ServerId): ServerEdit {
  const raft = getRaftState(run.host(server));
  assert(raft !== null, 'moves are aimed at servers');

  const ids = listServerIds(run);
  const other = random.pick(ids);
  const otherOrNone = random.chance(70) ? other : null;
  const term = Math.max(1, raft.currentTerm + random.between(-2, 2));
  const index = Math.max(1, raft.log.lastIndex + random.between(-4, 1));

  const edits: { readonly [Field in ServerEdit['field']]: ServerEdit & { readonly field: Field } } = {
    currentTerm: { field: 'currentTerm', value: term },
    commitIndex: { field: 'commitIndex', value: index },
    lastApplied: { field: 'lastApplied', value: index },
    votedFor: { field: 'votedFor', value: otherOrNone },
    leaderId: { field: 'leaderId', value: otherOrNone },
    role: { field: 'role', value: random.pick(['follower', 'pre-candidate', 'candidate', 'leader'] as const) },
    votes: { field: 'votes', value: ids.filter(() => random.chance(50)) },
    nextIndex: { field: 'nextIndex', of: other, value: index },
    matchIndex: { field: 'matchIndex', of: other, value: index },
    log: { field: 'log', index, value: random.chance(60) ? { term, command: NO_OP } : null },
    contents: { field: 'contents', key: 'x', value: random.chance(70) ? index : null },
  };
  return random.pick(Object.values(edits));
}
