import { at } from '#base/assert.ts';
import type { ProtocolName } from '#engine/protocols/index.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type { NetworkLink } from '#engine/simulation/types.ts';
import type { Finding } from '../../fuzz/check.ts';
import type { FuzzResult } from '../../fuzz/checked-run.ts';
import { createTestSpec } from '../../safety/spec.ts';
import { BULLY, LOCK_SERVER, PAXOS, RING } from './coordination.ts';
import { ALL_FAULTS, endFaults, FAULTS, type FaultKind } from './faults.ts';
import { CHORD, FILE_PARTS, FILE_SEARCH } from './peer-to-peer.ts';
import { ACCOUNTS, AVERAGING_CLOCKS, DRIFTING_CLOCKS, EVENTS, REPLICAS } from './time-and-state.ts';
import { MAX_LATENCY_US, MS, PropertyViolation, type ProtocolModel, Trial, type TrialPlan, verify } from './trial.ts';

const MODELS: { readonly [Name in ProtocolName]: ProtocolModel } = {
  events: EVENTS,
  bully: BULLY,
  ring: RING,
  'drifting-clocks': DRIFTING_CLOCKS,
  'averaging-clocks': AVERAGING_CLOCKS,
  'lock-server': LOCK_SERVER,
  accounts: ACCOUNTS,
  chord: CHORD,
  'file-search': FILE_SEARCH,
  'file-parts': FILE_PARTS,
  replicas: REPLICAS,
  paxos: PAXOS,
};

export const PROTOCOL_NAMES = Object.keys(MODELS) as readonly ProtocolName[];

const SETTLE_US = 4000 * MS;
/** More open requests than this, long after the last action, mean that retries multiply. */
const MAX_PENDING = 15;

/** Plays one random run for the fuzz command. Consecutive seeds take the protocols in turn. */
export function fuzzSmallProtocol(seed: number): FuzzResult {
  return fuzzProtocol(at(PROTOCOL_NAMES, seed % PROTOCOL_NAMES.length), seed);
}

/** Plays one random run. If it breaks the protocol's assumptions, only exceptions, hangs and floods are findings. */
export function fuzzProtocol(name: ProtocolName, seed: number): FuzzResult {
  const model = MODELS[name];
  const random = new RandomStream(seed, PROTOCOL_NAMES.indexOf(name));
  const keepsAssumptions = random.chance(65);
  const faults = (keepsAssumptions ? model.tolerates : ALL_FAULTS).filter(() => random.chance(50));

  const processes = random.between(3, 8);
  const plan = model.plan(random, processes);
  const defaults = { processes, numbers: {}, start: () => 0, events: [], draw: () => 1 };
  const smallProtocol = model.create({ ...defaults, ...plan.setting });

  const highUs = random.between(5 * MS, MAX_LATENCY_US);
  const lowUs = keepsAssumptions && model.needsFixedLatency ? highUs : MS;
  const link: NetworkLink = { lowUs, highUs, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] };
  const links = new Array<NetworkLink>(processes * processes).fill(link);
  const spec = createTestSpec({ seed, servers: processes, clients: 0, links, smallProtocol });
  const trial = new Trial(spec, plan, keepsAssumptions);

  const findings: Finding[] = [];
  try {
    playActions(trial, plan, faults, random);
    endFaults(trial, link);
    trial.runFor(SETTLE_US);
    verifyNoBacklog(trial);
    if (keepsAssumptions) plan.checkEnd(trial);
  } catch (error) {
    const check = error instanceof PropertyViolation ? error.check : 'exception';
    findings.push({ check: `${name}.${check}`, step: trial.run.step, atUs: trial.run.nowUs, detail: String(error) });
  }

  const skippedFrom = new Map(keepsAssumptions ? [] : [[`${name}.properties`, 0]]);
  return { spec: { ...spec, actions: trial.actions }, finalWorld: trial.run.world(), findings, skippedFrom };
}

function playActions(trial: Trial, plan: TrialPlan, faults: readonly FaultKind[], random: RandomStream): void {
  const maxGapUs = random.pick([10, 40, 150]) * MS;

  for (let remaining = random.between(5, 60); remaining > 0; remaining--) {
    trial.runFor(random.between(0, maxGapUs));
    if (random.chance(60)) plan.act(trial);
    if (faults.length === 0 || random.chance(50)) continue;

    const fault = FAULTS[random.pick(faults)](trial, random);
    if (fault === null) continue;
    if (!trial.keepsAssumptions || (plan.allows?.(trial, fault) ?? true)) trial.take(fault);
  }
}

function verifyNoBacklog(trial: Trial): void {
  for (const pending of trial.values('pending')) {
    verify('flood', !Array.isArray(pending) || pending.length <= MAX_PENDING, pending);
  }
}
