/** Resolves names that are spelled as in the user's own Raft code. */

const simplify = (name: string): string => name.replace(/[_-]/g, '').toLowerCase();

/** Returns the one known name that differs at most in case and underscores, as `last_log_index` does. Else `name`. */
export function respell(name: string, known: readonly string[]): string {
  if (known.includes(name)) return name;
  const [only, ...others] = known.filter((other) => simplify(other) === simplify(name));
  return only !== undefined && others.length === 0 ? only : name;
}

/** The values of custom rules that come with the message. All others are the server's own. */
const MESSAGE_INPUTS = [
  'term',
  'candidateId',
  'lastLogIndex',
  'lastLogTerm',
  'prevLogIndex',
  'prevLogTerm',
  'leaderCommit',
];

/**
 * Returns the value of a custom rule that `owner.field` means, or null if that is not certain. The owner matters:
 * `args.LastLogIndex` is the candidate's, and `rf.lastLogIndex` is `myLastLogIndex`.
 */
export function findQualifiedInput(owner: string, field: string, inputs: readonly string[]): string | null {
  const isMessage = /^(?:args|req|request|msg|message|rpc)$/i.test(owner);
  if (!isMessage && !/^(?:rf|self|this)$/.test(owner)) return null;
  const isOwnLogField = !isMessage && simplify(field).startsWith('lastlog');
  const name = respell(isOwnLogField ? `my${field}` : field, inputs);
  const belongsToOwner = MESSAGE_INPUTS.includes(name) === isMessage;
  return inputs.includes(name) && belongsToOwner ? name : null;
}
