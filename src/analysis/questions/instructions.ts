import type { TaggedUnion } from '#base/variants.ts';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import type { Command, Operation } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Role } from '#raft/server.ts';
import type { Query } from '#scenario/conditions/compile.ts';
import type { MessageFate } from './message-fates.ts';

/**
 * What the driver can be told to do, check or answer. The script parser produces these values, and programs build them
 * directly. Any server may be `LEADER_PLACEHOLDER`, which stands for the only leader.
 */

/** In `others`, stands for every member of the acting server's configuration but itself. */
export const EVERYONE_ELSE = -1;

/** How an instruction refers to a log entry. */
export type EntryReference = TaggedUnion<
  'by',
  {
    /** An ordinary word may be English that was not understood, so only `append` makes an entry of it. */
    command: { readonly operation: Operation; readonly isOrdinaryWord?: boolean };
    index: { readonly index: number; readonly term: number | null };
    /** With `isOwn`, the no-op of the acting leader's term, and not an inherited one. */
    noop: { readonly isOwn: boolean };
    lastMention: object;
    new: object;
    configuration: object;
  }
> & {
  /** Where a script has written it. */
  readonly source?: { readonly text: string; readonly column: number };
};

/**
 * How far a `campaign` goes. Different stages in a row, as in "A times out, becomes candidate and asks for votes",
 * belong to one election.
 */
export type CampaignStage = 'timeout' | 'preVote' | 'candidate' | 'election' | 'requests';

interface ByServer {
  readonly server: ServerId;
}

interface WithOthers extends ByServer {
  /** The voters or the recipients. If it is empty, the procedure chooses them. */
  readonly others: readonly ServerId[];
  /** Those that `EVERYONE_ELSE` leaves out. */
  readonly except?: readonly ServerId[];
}

interface Transfer extends WithOthers {
  readonly fate: MessageFate | null;
}

interface MayHaveFate {
  readonly fate?: MessageFate | null;
}

/** The changes of `ServerEdit`, and an entry of which a part may be left as it is. */
export type ScriptEdit =
  | ServerEdit
  | { readonly field: 'entry'; readonly index: number; readonly term: number | null; readonly command: Command | null };

/** `server` is the voter. */
interface Vote extends ByServer, MayHaveFate {
  /** The candidate. */
  readonly other: ServerId;
  /** Whether a candidate that is still a follower times out first. */
  readonly startsElection: boolean;
}

interface AboutEntries {
  readonly entries: readonly EntryReference[];
}

interface UpToEntries extends AboutEntries {
  /** Whether the instruction is refused if it would also affect an earlier entry. */
  readonly isExclusive?: boolean;
}

interface InTerm {
  /** Null for any term. */
  readonly term: number | null;
}

interface Check {
  /** Whether the instruction claims that this is so, or that it is not. Null if it only asks. */
  readonly claim: boolean | null;
}

/** The arguments of each kind of instruction that changes the run. */
export interface ActionArguments {
  /**
   * `ifLeading` says what a server does that leads already. By default it has nothing to do. With `readsAsState`, the
   * words could also describe a state, as in "A is the leader".
   */
  elect: WithOthers &
    InTerm &
    MayHaveFate & { readonly ifLeading?: 'stay' | 'refuse' | 'restart'; readonly readsAsState?: boolean };
  campaign: ByServer & InTerm & MayHaveFate & { readonly stage: CampaignStage };
  requestVotes: WithOthers & MayHaveFate & { readonly isPreVote?: boolean };
  vote: Vote & InTerm;
  refuse: Vote;
  stepDown: ByServer;
  /** With `mayMeanCopy`, the instruction is an error if it could also be about an entry that another server has. */
  append: ByServer & AboutEntries & InTerm & { readonly mayMeanCopy?: 'always' | 'unlessLeader' };
  /** `readsAsOneRequest` is set for "sends an AppendEntries", which plays as many as the logs need. */
  replicate: Transfer & UpToEntries & { readonly readsAsOneRequest?: boolean };
  sendSnapshot: Transfer;
  /**
   * Commits the entries, or the whole log if there are none. `appends` says which entries are new: those that no log
   * has had, all of them, or a number of unnamed ones.
   */
  commit: WithOthers & UpToEntries & MayHaveFate & { readonly appends: 'unknown' | 'all' | 'counted' };
  heartbeat: Transfer;
  /** Null matches any message. */
  arrive: MayHaveFate & {
    readonly from: ServerId | null;
    readonly to: ServerId | null;
    readonly direction: 'request' | 'heartbeat' | 'snapshot' | 'reply' | null;
    /** Whether every such message arrives, or only the oldest. */
    readonly isPlural: boolean;
  };
  crash: ByServer & { readonly mayBeDown?: boolean };
  /** With `crashesFirst`, a running server is restarted too. */
  restart: ByServer & { readonly crashesFirst: boolean };
  partition: { readonly groups: readonly (readonly ServerId[])[] };
  /** Cuts `servers` off from `others`, or from all the rest if that is empty. */
  isolate: { readonly servers: readonly ServerId[]; readonly others: readonly ServerId[] };
  /** Cuts the connections from `servers` to `others`, and leaves the way back as it is. */
  cutOneWay: { readonly servers: readonly ServerId[]; readonly others: readonly ServerId[] };
  heal: object;
  /** With `asMembers`, the instruction is an error for a server that has been removed. */
  restartOrHeal: { readonly servers: readonly ServerId[]; readonly mayRestart: boolean; readonly asMembers?: boolean };
  /** With `mustExist`, the key may be plain English, as in "reads the value", so some entry must have set it. */
  read: ByServer & MayHaveFate & { readonly key: string; readonly mustExist?: boolean };
  /** The client sends its latest unconfirmed request to `server`. If that is not `entry`, it sends `entry` as a new one. */
  retry: ByServer & MayHaveFate & { readonly entry?: EntryReference | undefined };
  /** The client stops waiting for its latest request. */
  timeOutClient: object;
  snapshot: ByServer;
  changeMembers: ByServer & {
    readonly other: ServerId;
    readonly change: 'addServer' | 'removeServer' | 'addLearner' | 'promote';
  };
  /** `others` are all the new voters, which may include `server`. */
  setMembers: WithOthers;
  settle: object;
  pause: ByServer;
  resume: ByServer;
  loseDisk: ByServer;
  handOver: ByServer & MayHaveFate & { readonly other: ServerId };
  voteAnyway: Vote;
  refuseAnyway: Vote;
  replicateAnyway: Transfer & AboutEntries;
  /** Is about exactly one entry. */
  commitAnyway: WithOthers & AboutEntries & MayHaveFate;
  timeOutAnyway: ByServer & MayHaveFate;
  /** `others` holds the sender, if the line names one. */
  installAnyway: WithOthers;
  set: ByServer & { readonly edit: ScriptEdit };
}

/** The same for checks and questions. */
export interface QuestionArguments {
  isCommitted: AboutEntries & Check;
  hasEntry: ByServer & AboutEntries & Check;
  /** With `asksWho`, it is no yes-or-no question. */
  isLost: AboutEntries & Check & { readonly asksWho?: boolean };
  hasRole: ByServer & InTerm & Check & { readonly role: Role | null };
  whoLeads: { readonly asksIfAny: boolean; readonly asksWhy?: boolean };
  hasTerm: ByServer & InTerm & Check;
  showLog: ByServer;
  /** `variable` is a field of the condition language. If it has a value for each follower, `others` selects some. */
  showVariable: WithOthers & { readonly variable: string };
  /** Reads the state machines of `servers`, or of all if that is empty. With `mustExist`, as in `read`. */
  showValue: { readonly servers: readonly ServerId[]; readonly key: string; readonly mustExist: boolean };
  /**
   * What the client was told about the entries, or else about its latest request. With `read`, that is its latest read,
   * of this key if there is one. `asks` wants a yes or a no.
   */
  showAnswer: AboutEntries & { readonly read?: { readonly key?: string }; readonly asks?: 'anyReply' | 'ranTwice' };
  isLinearizable: object;
  /** A refusal gives the values of the `operands`. */
  expect: { readonly condition: Query; readonly operands: readonly Query[] };
  areLogsPossible: object;
  listSafe: object;
  listCommitted: object;
  whoCanWin: object;
  /** With `meansOpenElection`, a candidate must win its present term. */
  canWin: ByServer & { readonly meansOpenElection?: boolean; readonly readsAsState?: boolean };
  /** With `asksIfLost`, the answer begins with whether the entry is lost already. */
  canBeLost: AboutEntries & { readonly asksIfLost: boolean };
}

export interface InstructionArguments extends ActionArguments, QuestionArguments {}

export type InstructionKind = keyof InstructionArguments;

export type Instruction<Kind extends InstructionKind = InstructionKind> = {
  [Each in Kind]: { readonly kind: Each } & InstructionArguments[Each];
}[Kind];

/** Instructions that are said in one breath, such as "A and B crash". Their placeholders are resolved before the first. */
export interface Clause {
  readonly instructions: readonly Instruction[];
  /** A trial is a question that plays its instructions in a copy of the run. */
  readonly mood: 'statement' | 'question' | 'trial';
  /** Whether it asks with "will" what the cluster does by itself. */
  readonly isForecast?: boolean;
  /** Whether the run goes on if Raft refuses. */
  readonly isAttempt: boolean;
  /** Whether the line goes on as if the attempt had failed, as in "A tries to commit x=1, but crashes". */
  readonly mustFail?: boolean;
  /** A question to answer in place of this trial if its entries exist, as for "can x=1 be committed?". */
  readonly instead?: Instruction<'canBeLost'>;
}

/** The instructions that programs plan, and that can therefore be written as text. */
export type PlannedInstruction =
  | Instruction<'elect' | 'append' | 'commit' | 'crash' | 'restart' | 'heal' | 'restartOrHeal'>
  | Instruction<'settle' | 'pause' | 'resume' | 'loseDisk' | 'handOver' | 'changeMembers'>
  | Instruction<'voteAnyway' | 'refuseAnyway' | 'commitAnyway' | 'timeOutAnyway' | 'installAnyway' | 'set'>
  | Instruction<'replicate' | 'replicateAnyway' | 'sendSnapshot' | 'heartbeat' | 'arrive' | 'snapshot' | 'read'>
  | Instruction<'retry' | 'timeOutClient'>
  | Instruction<'requestVotes' | 'vote' | 'refuse' | 'stepDown' | 'partition' | 'isolate' | 'cutOneWay' | 'setMembers'>
  | (Instruction<'campaign'> & { readonly stage: 'timeout' | 'candidate' });
