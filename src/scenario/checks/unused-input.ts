import { findClosestName } from '#base/closest-name.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { Switches } from '#raft/switches.ts';
import type { LinkFeatureRequest } from '../links/handwritten-link.ts';
import type { LinkViewOptions } from '../links/scene-link.ts';
import type { Scenario } from '../types.ts';
import { isSmallProtocol } from '../types.ts';
import { MEMBERSHIP_ACTION_NAMES } from './references.ts';
import { isOn } from './warnings.ts';

/**
 * Finds input that is accepted but cannot have an effect, in files and links alike. Unlike a warning it is no error
 * under `--strict`: a run that the page has saved can contain it.
 */

export type UnusedInput =
  | { readonly kind: 'brokenRule'; readonly rule: BrokenRuleName; readonly setting: string }
  | { readonly kind: 'panel'; readonly name: string; readonly known: readonly string[]; readonly meant: string | null };

/** A part of Raft that runs only if a scenario asks for it. */
interface Feature {
  /** The setting that turns it on, as a link writes it, or else as a file does. */
  readonly setting: string;
  /** Errs towards true. Besides the setting, an action, a message in flight or an initial state can use a feature. */
  readonly isUsed: (scenario: Scenario) => boolean;
  /** A search uses it through actions of its own, whatever the scenario says. */
  readonly isUsedBySearch?: true;
  /** The broken rules that change nothing without it. */
  readonly rules: readonly BrokenRuleName[];
}

const hasAction = ({ actions = [] }: Scenario, ...names: readonly string[]): boolean =>
  actions.some((action) => names.includes(action.do));

const hasMessage = ({ messages = [] }: Scenario, prefix: string): boolean =>
  messages.some(({ type }) => type.startsWith(prefix));

const listInitialStates = ({ servers }: Scenario) =>
  typeof servers === 'number' ? [] : servers.flatMap(({ state }) => state ?? []);

const isEverOn = (scenario: Scenario, name: keyof Switches): boolean =>
  isOn(scenario, name) || (scenario.actions ?? []).some((action) => action.do === 'setSwitches' && name in action);

const hasPreCandidate = (scenario: Scenario): boolean =>
  [...listInitialStates(scenario), ...(scenario.actions ?? [])].some(
    (part) => 'role' in part && part.role === 'pre-candidate',
  );

const readsBy = ({ raft, actions = [] }: Scenario, ...modes: readonly Switches['reads'][]): boolean =>
  modes.some((mode) => raft?.reads === mode || actions.some((action) => 'read' in action && action.read === mode));

const usesSnapshots = (scenario: Scenario): boolean =>
  isOn(scenario, 'snapshotEntries') ||
  hasAction(scenario, 'snapshot') ||
  hasMessage(scenario, 'InstallSnapshot') ||
  listInitialStates(scenario).some(({ snapshot }) => snapshot !== undefined);

function hasConfigurationEntry(scenario: Scenario): boolean {
  const entries = listInitialStates(scenario).flatMap(({ log = [] }) => log);
  for (const message of scenario.messages ?? []) {
    if (!('entries' in message)) continue;
    for (const entry of message.entries ?? []) entries.push(entry);
  }
  for (const action of scenario.actions ?? []) {
    if (action.do !== 'edit') continue;
    const entry = action.log?.entry ?? null;
    if (entry !== null) entries.push(entry);
  }

  return entries.some((entry) => typeof entry !== 'number' && entry.command.startsWith('configuration'));
}

export const OPTIONAL_RAFT_FEATURES: readonly Feature[] = [
  {
    setting: 'preVote',
    isUsed: (scenario) => isEverOn(scenario, 'preVote') || hasMessage(scenario, 'PreVote') || hasPreCandidate(scenario),
    rules: [
      'preVoteIgnoresLeader',
      'preVoteIgnoresLog',
      'preCandidateTrustsLeader',
      'preVoteResetsTimer',
      'preVoteSpreadsTerm',
      'preVoteRefusalKeepsTerm',
      'preVoteGrantsOwnTerm',
      'preVotesCount',
    ],
  },
  {
    setting: 'pipelining',
    isUsed: (scenario) => isEverOn(scenario, 'pipelining'),
    rules: ['matchFromNextIndex', 'neverRollBack', 'ignoreWindow'],
  },
  {
    setting: 'snapshotEntries',
    isUsed: usesSnapshots,
    isUsedBySearch: true,
    rules: [
      'refuseCoveredPrefix',
      'replayCoveredEntries',
      'sendNoSnapshots',
      'installOldSnapshot',
      'snapshotOpenConfiguration',
      'keepConflictingLog',
    ],
  },
  {
    setting: 'snapshotEntries',
    // This one also overrides a custom or forced decision about conflicts.
    isUsed: (scenario) =>
      usesSnapshots(scenario) || scenario.rules?.truncate !== undefined || hasAction(scenario, 'decide'),
    isUsedBySearch: true,
    rules: ['emptyLogOnCoveredPrefix'],
  },
  {
    setting: 'membership',
    isUsed: (scenario) =>
      isOn(scenario, 'membership') ||
      scenario.configuration !== undefined ||
      hasConfigurationEntry(scenario) ||
      hasAction(scenario, 'join', ...MEMBERSHIP_ACTION_NAMES),
    rules: [
      'refuseOutsiders',
      'snapshotOpenConfiguration',
      'useCommittedConfiguration',
      'countLearners',
      'leaderCountsItself',
      'directSwitch',
      'stackChanges',
      'forgetFallback',
      'stepDownOnAppend',
      'leaveWithoutAWord',
    ],
  },
  {
    setting: 'membership=joint',
    isUsed: (scenario) => scenario.raft?.membership === 'joint' || hasConfigurationEntry(scenario),
    rules: ['jointDecidesAlone', 'forgetOwnOldVote', 'leaveJointEarly'],
  },
  {
    setting: 'leadershipTransfer',
    isUsed: (scenario) =>
      isEverOn(scenario, 'leadershipTransfer') || hasAction(scenario, 'transfer') || hasMessage(scenario, 'TimeoutNow'),
    rules: [
      'acceptsWhileTransferring',
      'transferForgetsFlag',
      'staleTimeoutNow',
      'outsiderStands',
      'keepLeaseOnTransfer',
    ],
  },
  {
    setting: 'reads=readIndex',
    isUsed: (scenario) => readsBy(scenario, 'readIndex', 'lease'),
    isUsedBySearch: true,
    rules: ['skipReadBarrierCommit', 'answerBeforeRound', 'reuseReadContext'],
  },
  {
    setting: 'reads=readIndex',
    isUsed: (scenario) => readsBy(scenario, 'readIndex', 'lease', 'local'),
    isUsedBySearch: true,
    rules: ['readBeforeApplied'],
  },
  {
    setting: 'reads=lease',
    isUsed: (scenario) => readsBy(scenario, 'lease'),
    isUsedBySearch: true,
    rules: ['ignoreClockDrift', 'keepLeaseOnTransfer'],
  },
  {
    setting: 'clockDriftPercent',
    isUsed: (scenario) => isOn(scenario, 'clockDriftPercent'),
    rules: ['ignoreClockDrift'],
  },
  {
    setting: 'sessions=sessions',
    isUsed: ({ raft }) => raft?.sessions === 'sessions',
    rules: ['filterWhenProposed', 'keepLastResponseOnly', 'expireByLocalClock'],
  },
  {
    setting: 'sessionTimeoutMs',
    isUsed: (scenario) => isOn(scenario, 'sessionTimeoutMs'),
    rules: ['expireByLocalClock'],
  },
  {
    setting: 'disks.writeMs',
    isUsed: (scenario) => scenario.disks !== undefined || hasAction(scenario, 'setDisk'),
    isUsedBySearch: true,
    rules: ['replyBeforeDurable', 'trustSupersededWrite', 'countUnwritten', 'countUnwrittenVote'],
  },
];

/** The names in a link's `p=`: the views of an embed, the projector window, and the dialogs of a class. */
const LINK_PANEL_NAMES = ['cluster', 'logs', 'spacetime', 'events', 'inspector', 'follow', 'class', 'cards'];

/** A scenario is played as it is, or is the start of a search. */
type Purpose = 'play' | 'search';

function findIdleBrokenRules(scenario: Scenario, purpose: Purpose): UnusedInput[] {
  // A small protocol gets one note about all its broken rules.
  if (isSmallProtocol(scenario)) return [];
  const features = OPTIONAL_RAFT_FEATURES.filter(({ isUsedBySearch }) => purpose === 'play' || !isUsedBySearch);
  return (scenario.broken ?? []).flatMap((rule) => {
    const missing = features.find(({ rules, isUsed }) => rules.includes(rule) && !isUsed(scenario));
    return missing === undefined ? [] : { kind: 'brokenRule', rule, setting: missing.setting };
  });
}

/** `known` are the names to suggest. */
function findUnknownPanels(panels: readonly string[] = [], known: readonly string[]): UnusedInput[] {
  return [...new Set(panels)]
    .filter((name) => name !== '' && !LINK_PANEL_NAMES.includes(name))
    .map((name) => ({ kind: 'panel', name, known, meant: findClosestName(name, known) }));
}

export function findUnusedInput(scenario: Scenario, purpose: Purpose = 'play'): UnusedInput[] {
  return [...findIdleBrokenRules(scenario, purpose), ...findUnknownPanels(scenario.view?.panels, ['class'])];
}

/** A task brings its own cluster, and so may a search that is given none, so their scenario is not judged. */
export function findUnusedLinkInput(
  scenario: Scenario,
  { panels }: LinkViewOptions,
  request: LinkFeatureRequest | null,
): UnusedInput[] {
  const isPlayed = request === null || (request.kind === 'search' && request.hasCluster);
  const purpose = request === null ? 'play' : 'search';
  return [...(isPlayed ? findUnusedInput(scenario, purpose) : []), ...findUnknownPanels(panels, LINK_PANEL_NAMES)];
}

/** Leaves out what would give away the broken rules of a scenario that hides them. */
export function withoutSecrets(unused: readonly UnusedInput[], { secret }: Scenario): readonly UnusedInput[] {
  return secret === true ? unused.filter(({ kind }) => kind !== 'brokenRule') : unused;
}
