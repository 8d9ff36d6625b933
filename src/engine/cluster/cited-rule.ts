import type { RuleName } from '#raft/rules/catalog.ts';
import type { Decision } from '#raft/rules.ts';
import type { Fact, FactType } from './types.ts';

type DecidedType = Extract<Fact, { readonly decision: Decision }>['type'];

/**
 * The Raft rule behind each event type that may carry no decision of its own, because it follows from another decision
 * or there was nothing to decide. Null for user actions and network events.
 */
const DEFAULT_RULE_BY_FACT: { readonly [T in Exclude<FactType, DecidedType>]: RuleName | null } = {
  Started: 'initialState',
  Joined: 'initialConfiguration',
  MessageSent: null,
  MessageReceived: null,
  MessageLost: null,
  MessageWaits: 'frozenServer',
  MessageHeld: null,
  MessageReleased: null,
  MessageDelayed: null,
  MessageDuplicated: null,
  MessageShortened: null,
  TimerSet: 'randomTimeouts',
  TimerFired: null,
  TimerFrozen: null,
  TimerUnfrozen: null,
  ClockSet: 'localClocks',
  ClockJumped: 'localClocks',
  DiskChanged: null,
  SwitchesSet: null,
  WriteStarted: 'writeBeforeReply',
  WriteJoined: 'groupCommit',
  WriteCompleted: 'writeBeforeReply',
  WriteWaits: 'frozenServer',
  MessagesHeldBack: 'writeBeforeReply',
  Crashed: 'crashAndRestart',
  Restarted: 'crashAndRestart',
  Paused: 'frozenServer',
  Resumed: 'frozenServer',
  DiskWiped: 'wipedDisk',
  LinkCut: null,
  LinkHealed: null,
  Partitioned: null,
  NetworkHealed: null,
  LinkChanged: null,
  OrderGiven: null,
  Did: null,
  ActionIgnored: null,
  TermChanged: 'startElection',
  RoleChanged: 'electionTimeoutRule',
  LeaderHeard: 'knownLeader',
  LogRegained: 'emptiedServerRule',
  FollowerLostLog: 'emptiedServerRule',
  EntriesAppended: 'newCommand',
  ConfigurationAdopted: 'latestConfiguration',
  ConfigurationRestored: 'previousConfiguration',
  CatchUpStarted: 'catchUpRule',
  ChangeAnswered: 'configurationChangeResponse',
  BatchSent: 'entriesPerRequest',
  FlowChanged: 'pipelineWindowRule',
  SnapshotTaken: 'snapshotBeforeDiscard',
  LogDiscarded: 'snapshotBeforeDiscard',
  SnapshotChunkAnswered: 'installSnapshot',
  PartialSnapshotDropped: 'snapshotChunkRule',
  ReadForwarded: 'followerReadRule',
  ReadStarted: 'readIndexRule',
  RoundBegun: 'readIndexRule',
  RoundAnswered: 'readIndexRule',
  ReadIndexKnown: 'readIndexRule',
  ReadIndexGiven: 'followerReadRule',
  ReadServed: 'localRead',
  ReadRefused: 'noFalseFailure',
  LeaseGained: 'leaseRule',
  TransferDone: 'transferReadyRule',
  Applied: 'applyInOrder',
  OperationStarted: 'leaderOnlyRule',
  OperationRedirected: 'leaderOnlyRule',
  OperationRetried: 'clientRetry',
  OperationRests: 'noFalseFailure',
  OperationFinished: 'clientRetry',
  SessionAsked: 'sessionRule',
  SessionGranted: 'sessionRule',
  SessionKept: 'sessionExpiryRule',
  SessionLost: 'sessionExpiryRule',
  SessionMissed: 'clientRetry',
  SessionOpened: 'sessionRule',
  EditedByHand: null,
  EditRefused: null,
  CodeFailed: null,
};

/** Returns the Raft rule that an event illustrates: the rule of its decision, or else the default rule for its type. */
export function getCitedRule(fact: Fact): RuleName | null {
  const cited: { readonly [T in FactType]?: RuleName | null } = DEFAULT_RULE_BY_FACT;
  const decision = 'decision' in fact ? fact.decision : undefined;
  return decision?.rule ?? cited[fact.type] ?? null;
}
