import { countVotersAmong, indexHeldBy, majorityOf, type ServerId, union } from '../../raft/configuration.ts';
import type { Effect } from '../../raft/inputs-and-effects.ts';
import type { Note } from '../../raft/notes.ts';
import { RAFT } from '../../raft/protocol.ts';
import { type Decision, rules } from '../../raft/rules.ts';
import { restoreFromDisk } from '../../raft/server.ts';
import { step } from '../../raft/step.ts';
import type { Protocol, Turn } from '../../raft/turn.ts';
import {
  type BrokenRule,
  DEFAULT_SERVICE_BEHAVIOUR,
  type Electorate,
  type RestartFunction,
  type ServiceBehaviour,
  type StepFunction,
} from './broken-rule.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName, getBrokenRule } from './broken-rules.ts';
import { BROKEN_BY_FORCED_ANSWER, forceAnswer } from './forced-answer.ts';

/** How the servers of a run behave. */
export interface ServerBehaviour {
  readonly step: StepFunction;
  readonly restart: RestartFunction;
  readonly protocol: Protocol;
  readonly service: ServiceBehaviour;
}

const RAFT_BEHAVIOUR: ServerBehaviour = {
  step,
  restart: restoreFromDisk,
  protocol: RAFT,
  service: DEFAULT_SERVICE_BEHAVIOUR,
};

/**
 * Raft without these rules. Each broken rule changes what those before it in the list of all have left of Raft. `isSecret`: no
 * decision says that a broken rule changed it. `answer`: what servers say to a message, whatever the rules say.
 */
export function createServerBehaviour(
  broken: readonly BrokenRuleName[],
  isSecret = false,
  answer?: boolean,
): ServerBehaviour {
  if (broken.length === 0 && answer === undefined) return RAFT_BEHAVIOUR;
  const names = BROKEN_RULE_NAMES.filter((name) => broken.includes(name));
  const forced: NamedRules = answer === undefined ? [] : [[BROKEN_BY_FORCED_ANSWER, forceAnswer(answer)]];
  const entries = [...resolveQuorumOverrides(names.map((name) => [name, getBrokenRule(name)])), ...forced];
  const protocol = buildProtocol(entries);
  let behaviour: ServerBehaviour = {
    ...RAFT_BEHAVIOUR,
    protocol,
    step: (server, input, config) => step(server, input, config, protocol),
  };
  for (const [, { around, restarts, serves }] of entries) {
    behaviour = {
      protocol,
      step: around?.(behaviour.step, protocol) ?? behaviour.step,
      restart: restarts?.(behaviour.restart) ?? behaviour.restart,
      service: { ...behaviour.service, ...serves },
    };
  }
  return isSecret ? { ...behaviour, step: hideBrokenRuleNames(behaviour.step) } : behaviour;
}

function hideBrokenRuleNames(step: StepFunction): StepFunction {
  return (server, input, config) => {
    const outcome = step(server, input, config);
    return config.explain ? { ...outcome, effects: outcome.effects.map(stripBrokenBy) } : outcome;
  };
}

function stripBrokenBy(effect: Effect): Effect {
  if (effect.type !== 'Note' || !('decision' in effect.note)) return effect;
  const { brokenBy: _, ...decision } = effect.note.decision;
  return { ...effect, note: { ...effect.note, decision } as Note };
}

type NamedRules = readonly (readonly [name: string, rule: Omit<BrokenRule, 'breaks'>])[];

/** If several broken rules count another majority, only the first of them does. */
function resolveQuorumOverrides(entries: NamedRules): NamedRules {
  const first = entries.find(([, { counts }]) => counts !== undefined);
  return entries.map(([name, rule]) => {
    if (rule.counts === undefined) return [name, rule];
    const { counts } = rule;
    if (name !== first?.[0]) return [name, rule];
    const majorityIndex: Protocol['majorityIndex'] = (configuration, heldBy, self) =>
      majorityIndexBy(counts(configuration, self), heldBy);
    return [name, { ...rule, decides: quorumDecisions(counts), replaces: () => ({ majorityIndex }) }];
  });
}

function buildProtocol(entries: NamedRules): Protocol {
  let protocol = RAFT;
  for (const [, { replaces }] of entries) protocol = { ...protocol, ...replaces?.(protocol) };
  const overrule = (turn: Turn, decision: Decision): Decision =>
    entries.reduce((decided, [name, rule]) => overrideDecision(turn, decided, name, rule), decision);
  return { ...protocol, overrule };
}

/** A decision names the broken rule that changed its outcome. */
function overrideDecision(
  turn: Turn,
  decision: Decision,
  brokenBy: string,
  { decides }: NamedRules[number][1],
): Decision {
  const decide = decides?.[decision.rule] as
    | ((...args: [Decision['values'], Turn, boolean]) => boolean | Decision)
    | undefined;
  const override = decide?.(decision.values, turn, decision.outcome) ?? decision;
  if (typeof override === 'object') return override;
  return override === decision.outcome ? decision : { ...decision, outcome: override, brokenBy };
}

/** A majority is still half of the voters and one more, but other servers are counted. */
function quorumDecisions(electorateOf: NonNullable<BrokenRule['counts']>): NonNullable<BrokenRule['decides']> {
  return {
    electionRule: (_, { server, protocol }, wins) => {
      if (server.role !== 'candidate') return wins;
      return wins || wouldWin(electorateOf(protocol.configurationOf(server), server.id), server.votesGranted);
    },
    preVoteMajorityRule: (_, { server, protocol }, wins) => {
      if (server.role !== 'pre-candidate') return wins;
      return wins || wouldWin(electorateOf(protocol.configurationOf(server), server.id), server.preVotesGranted);
    },
    // `majorityIndexBy` has found the entry. Only its term has to be right.
    commitRule: (v, _, commits) => commits || v.entryTerm === v.currentTerm,
  };
}

function wouldWin({ configuration, others }: Electorate, granted: readonly ServerId[]): boolean {
  const { voters, old } = configuration;
  const votesIn = (half: readonly ServerId[]): number => countVotersAmong(union(half, others), granted);
  return rules.electionRule({
    votes: votesIn(voters),
    voters: voters.length,
    ...(old !== null && { oldVotes: votesIn(old), oldVoters: old.length }),
  });
}

function majorityIndexBy({ configuration, others }: Electorate, heldBy: (id: ServerId) => number): number {
  const { voters, old } = configuration;
  const heldIn = (half: readonly ServerId[]): number =>
    indexHeldBy(union(half, others), majorityOf(half.length), heldBy);
  return old === null ? heldIn(voters) : Math.min(heldIn(voters), heldIn(old));
}
