import { countVotersAmong, indexHeldBy, majorityOf, type ServerId, union } from '#raft/configuration.ts';
import type { Effect } from '#raft/inputs-and-effects.ts';
import type { Note } from '#raft/notes.ts';
import { RAFT } from '#raft/protocol.ts';
import { type Decision, rules } from '#raft/rules.ts';
import { restoreFromDisk } from '#raft/server.ts';
import { step } from '#raft/step.ts';
import type { Protocol, Turn } from '#raft/turn.ts';
import { toProtocolHooks } from '../custom-rules/apply-rules.ts';
import { BROKEN_BY_CUSTOM_RULE, type CustomRules } from '../custom-rules/definitions.ts';
import {
  type BrokenRule,
  DEFAULT_SERVICE_BEHAVIOUR,
  type Electorate,
  type RestartFunction,
  type ServiceBehaviour,
  type StepFunction,
} from './broken-rule.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName, getBrokenRule } from './broken-rules.ts';
import { BROKEN_BY_FORCED_ANSWER } from './forced-answer.ts';

/** The implementation that the servers of a run use: standard Raft, or Raft with broken rules. */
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

/** How the servers of a run depart from Raft. */
export interface BehaviourSpec {
  /** The deliberately broken rules. With any of them, the run does not follow Raft. */
  readonly broken: readonly BrokenRuleName[];
  /** If true, events do not reveal which broken rule changed a decision. */
  readonly secret?: boolean;
  /** Rules that replace Raft's own. With any of them, the run does not count as Raft. */
  readonly rules?: CustomRules;
  /** Is called with every decision, also those that leave no event. Only for replaying a step to inspect it. */
  readonly onDecision?: (decision: Decision, turn: Turn, index?: number) => void;
}

/**
 * Returns Raft with the given rules broken. They are applied on top of each other in the order of `BROKEN_RULE_NAMES`,
 * then the custom rules, and last the hooks that force a decision at one event.
 */
export function createServerBehaviour(
  { broken, secret, rules: custom, onDecision }: BehaviourSpec,
  forcing: readonly Omit<BrokenRule, 'breaks'>[] = [],
): ServerBehaviour {
  if (broken.length + forcing.length === 0 && custom === undefined && onDecision === undefined) return RAFT_BEHAVIOUR;

  const names = BROKEN_RULE_NAMES.filter((name) => broken.includes(name));
  const entries: NamedRules[number][] = [...resolveQuorumOverrides(names.map((name) => [name, getBrokenRule(name)]))];
  if (custom !== undefined) entries.push([BROKEN_BY_CUSTOM_RULE, toProtocolHooks(custom)]);
  for (const hooks of forcing) entries.push([BROKEN_BY_FORCED_ANSWER, hooks]);

  const protocol = buildProtocol(entries, onDecision);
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

  return secret === true ? { ...behaviour, step: hideBrokenRuleNames(behaviour.step) } : behaviour;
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

/**
 * Turns `counts` into decisions. Each rule builds on the electorate of the rules before it, so a decision is blamed on
 * the rule that completes the majority.
 */
function resolveQuorumOverrides(entries: NamedRules): NamedRules {
  return entries.map(([name, rule], position) => {
    if (rule.counts === undefined) return [name, rule];
    const overrides = entries.slice(0, position + 1).flatMap(([, { counts }]) => counts ?? []);
    const electorateOf = overrides.reduce((earlier, later) => (configuration, self) => {
      const first = earlier(configuration, self);
      const second = later(first.configuration, self);
      return { configuration: second.configuration, others: union(first.others, second.others) };
    });
    const majorityIndex: Protocol['majorityIndex'] = (configuration, heldBy, self) =>
      majorityIndexBy(electorateOf(configuration, self), heldBy);
    return [name, { ...rule, decides: quorumDecisions(electorateOf), replaces: () => ({ majorityIndex }) }];
  });
}

function buildProtocol(entries: NamedRules, onDecision: BehaviourSpec['onDecision']): Protocol {
  let protocol = RAFT;
  for (const [, { replaces }] of entries) protocol = { ...protocol, ...replaces?.(protocol) };
  const overrule = (turn: Turn, raft: Decision, index?: number): Decision => {
    const decision = entries.reduce((decided, [name, rule]) => {
      const next = overrideDecision(turn, decided, name, rule, index);
      // A custom rule that restores Raft's answer cancels the deviation of a broken rule.
      const isRestored =
        name === BROKEN_BY_CUSTOM_RULE && decided.outcome !== raft.outcome && next.outcome === raft.outcome;
      return isRestored && next.values === raft.values ? raft : next;
    }, raft);
    onDecision?.(decision, turn, index);
    return decision;
  };
  return { ...protocol, overrule, asksEveryRule: protocol.asksEveryRule || onDecision !== undefined };
}

/** Applies one broken rule to a decision. If the outcome changes, `brokenBy` records the rule's name. */
function overrideDecision(
  turn: Turn,
  decision: Decision,
  brokenBy: string,
  { decides }: NamedRules[number][1],
  index: number | undefined,
): Decision {
  const decide = decides?.[decision.rule] as
    | ((...args: [Decision['values'], Turn, boolean, number | undefined]) => boolean | Decision)
    | undefined;
  const override = decide?.(decision.values, turn, decision.outcome, index) ?? decision;
  if (typeof override === 'object') return override;
  return override === decision.outcome ? decision : { ...decision, outcome: override, brokenBy };
}

/**
 * Overrides the majority decisions: the threshold is still more than half of the voters, but different servers are
 * counted.
 */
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
    commitRule: (v, { server, protocol }, commits) => {
      if (commits || server.role !== 'leader' || v.entryTerm !== v.currentTerm) return commits;
      const electorate = electorateOf(protocol.configurationOf(server), server.id);
      return majorityIndexBy(electorate, (id) => protocol.storedBy(server, id)) >= v.index;
    },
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
