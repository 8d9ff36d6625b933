import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';

/** Stands for the source of the custom rule, which the view fills in. */
export const RULE_PLACEHOLDER = 'RULE';

/**
 * The lines that a custom rule replaces, by their IDs. Its source is in the language of conditions, so these lines are
 * shown and never parsed: their values come from the engine.
 */
export const CUSTOM_RULE_LINES: Record<CustomRuleName, Readonly<Record<string, string>>> = {
  stepDown: {
    'vote.newer': 'if RULE:',
    'voteReply.newer': 'if RULE:',
    'append.newer': 'if RULE:',
    'ack.newer': 'if RULE:',
    'install.newer': 'if RULE:',
    'installed.newer': 'if RULE:',
    'preReply.newer': 'if not voteGranted and (RULE):',
  },
  vote: { 'vote.check': 'if not (RULE):' },
  win: { 'count.majority': 'if RULE:' },
  accept: { 'append.check': 'if not (RULE):' },
  truncate: { 'append.conflict': 'if log.has(new.index) and (RULE):' },
  commit: { 'commit.index': 'n = bestIndexForRule()', 'commit.checkTerm': 'if not (RULE):' },
  followerCommit: { 'append.known': 'known = RULE' },
};
