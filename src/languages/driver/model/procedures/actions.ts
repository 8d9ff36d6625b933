import type { ActionArguments, Instruction, InstructionKind } from '#analysis/questions/instructions.ts';
import { findFault, getFate } from '#analysis/questions/message-fates.ts';
import type { ScriptDriver } from '../driver.ts';
import { Refusal, type Remark } from '../remarks.ts';
import * as anyway from './anyway.ts';
import * as commands from './commands.ts';
import * as edits from './edits.ts';
import * as elections from './elections.ts';
import * as faults from './faults.ts';
import * as handover from './handover.ts';
import { requireFate } from './modifiers.ts';
import * as reads from './reads.ts';
import * as replication from './replication.ts';
import * as retries from './retries.ts';
import * as settling from './settle.ts';

type ActionKind = keyof ActionArguments;

interface Procedure<Arguments> {
  /** Throws a `Refusal` if Raft does not go along. */
  readonly play: (driver: ScriptDriver, instruction: Arguments) => void;
  /** Confirms the instruction from the cluster's state. */
  readonly postcondition: (driver: ScriptDriver, instruction: Arguments) => boolean;
}

const PROCEDURES: { readonly [Kind in ActionKind]: Procedure<ActionArguments[Kind]> } = {
  elect: { play: elections.elect, postcondition: elections.isElected },
  campaign: { play: elections.becomeCandidate, postcondition: elections.hasCampaigned },
  requestVotes: { play: elections.requestVotes, postcondition: elections.areVotesRequested },
  vote: { play: elections.vote, postcondition: elections.isVoteGiven },
  refuse: { play: elections.refuseVote, postcondition: elections.isVoteRefused },
  stepDown: {
    play: elections.stepDown,
    postcondition: (driver, { server }) => driver.serverAt(server)?.role === 'follower',
  },
  append: { play: commands.append, postcondition: commands.isAppended },
  replicate: { play: replication.replicate, postcondition: replication.isReplicated },
  sendSnapshot: { play: replication.sendSnapshot, postcondition: replication.isSnapshotInstalled },
  commit: { play: commands.commit, postcondition: commands.hasCommitted },
  heartbeat: { play: replication.sendHeartbeat, postcondition: replication.isHeartbeatSent },
  arrive: { play: replication.deliverDelayed, postcondition: replication.hasArrived },
  crash: { play: faults.crash, postcondition: (driver, { server }) => !driver.run.host(server).up },
  restart: { play: faults.restart, postcondition: (driver, { server }) => driver.isRunning(server) },
  partition: { play: faults.partition, postcondition: faults.isPartitioned },
  isolate: { play: faults.isolate, postcondition: faults.isIsolated },
  cutOneWay: { play: faults.cutOneWay, postcondition: faults.isCutOneWay },
  heal: { play: faults.heal, postcondition: (driver) => faults.listCutLinks(driver).length === 0 },
  restartOrHeal: {
    play: faults.restartOrHeal,
    postcondition: (driver, { servers }) => servers.every((server) => driver.isRunning(server)),
  },
  read: { play: reads.playRead, postcondition: reads.isAnswered },
  retry: { play: retries.retry, postcondition: retries.hasRetried },
  timeOutClient: { play: retries.timeOutClient, postcondition: retries.hasTimedOut },
  snapshot: { play: commands.takeSnapshot, postcondition: commands.hasSnapshot },
  changeMembers: { play: commands.changeMembers, postcondition: commands.areMembersChanged },
  setMembers: { play: commands.setMembers, postcondition: commands.areMembersSet },
  settle: { play: settling.settle, postcondition: settling.isSettled },
  pause: { play: faults.pause, postcondition: (driver, { server }) => driver.run.host(server).paused },
  resume: { play: faults.resume, postcondition: (driver, { server }) => driver.isRunning(server) },
  loseDisk: { play: faults.loseDisk, postcondition: faults.isDiskLost },
  handOver: { play: handover.handOver, postcondition: handover.isHandedOver },
  voteAnyway: { play: anyway.voteAnyway, postcondition: elections.isVoteGiven },
  refuseAnyway: { play: anyway.refuseAnyway, postcondition: elections.isVoteRefused },
  replicateAnyway: { play: anyway.replicateAnyway, postcondition: replication.isReplicated },
  commitAnyway: { play: anyway.commitAnyway, postcondition: commands.hasCommitted },
  timeOutAnyway: { play: anyway.timeOutAnyway, postcondition: anyway.hasTimedOut },
  installAnyway: {
    play: anyway.installAnyway,
    postcondition: (driver, { server }) => replication.hasInstalled(driver, server),
  },
  set: { play: edits.setValue, postcondition: edits.isValueSet },
};

export function changesRun(kind: InstructionKind): kind is ActionKind {
  return kind in PROCEDURES;
}

export function isAction(instruction: Instruction): instruction is Instruction<ActionKind> {
  return changesRun(instruction.kind);
}

/** Plays an instruction that changes the run. Returns why Raft refuses it, or null if it has happened. */
export function playAction<Kind extends ActionKind>(
  driver: ScriptDriver,
  instruction: { readonly kind: Kind } & ActionArguments[Kind],
): readonly Remark[] | null {
  const { play, postcondition } = PROCEDURES[instruction.kind];
  driver.since = driver.run.step;
  driver.events = [];
  driver.intercepted = [];
  driver.clientFault = findFault(getFate(instruction), 'clientReply');

  let refusal: readonly Remark[] | null = null;
  try {
    play(driver, instruction);
    if (!postcondition(driver, instruction)) throw new Refusal();
    requireFate(driver, instruction as Instruction);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    refusal = error.remarks.length > 0 ? error.remarks : [{ key: 'notDone' }];
  }

  driver.answerClients();
  driver.clientFault = null;
  driver.dropLeftovers();

  // If edited code has crashed a server, that is the reason for whatever else went wrong.
  const failures = driver.events
    .filter(({ fact }) => fact.type === 'CodeFailed')
    .map((event): Remark => ({ key: 'event', event }));
  if (failures.length > 0 && refusal !== null) return failures;
  driver.remarks.push(...failures);
  return refusal;
}
