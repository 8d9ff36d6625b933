import { assert } from '#base/assert.ts';
import { EMPTY_STATE_MACHINE } from '#engine/cluster/machine.ts';
import { HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { rules } from '#raft/rules.ts';
import { checkItem, countItems } from '../language/collections.ts';
import { asList } from '../language/conversions.ts';
import { type Environment, Interpreter, type PathRecorder } from '../language/interpreter.ts';
import { LIMITS } from '../language/limits.ts';
import { orderArguments } from '../language/signatures.ts';
import type { Call } from '../language/syntax.ts';
import { createTable, type Detail, toHost, type Value } from '../language/values.ts';
import type { Program } from '../listing.ts';
import { adoptValue, readServers } from './bookkeeping.ts';
import { PROVIDED_FUNCTIONS, PROVIDED_VALUES } from './builtins.ts';
import { readFromDisk } from './disk.ts';
import type { HandlerCall } from './messages.ts';
import type { Arguments } from './provided-function.ts';
import { READ_FUNCTIONS, READ_VALUES } from './reads.ts';
import { ServerTurn } from './server-turn.ts';
import { getEngineVariables, withGivenState } from './variables.ts';

const DISK_PREFIX = 'disk.';

/** Runs a listing on a server, both to decide a run and to show an event's path. Its methods may throw a `CodeError`. */
export class ServerEnvironment extends ServerTurn implements Environment {
  readonly onLine = (this.task.spec.code as Program | undefined)?.onLine;

  get maxNestedItems(): number {
    return this.listing.hasPipelining ? this.task.context.config.maxInFlight : LIMITS.nestedItems;
  }

  /** A program ignores an input for which it has no handler. */
  handle({ name, fields }: HandlerCall, recorder?: PathRecorder): void {
    const interpreter = new Interpreter(this.listing.functions, this, recorder);
    const isStart = name === 'start';
    if (isStart) this.declareVariables(interpreter);

    const handler = this.listing.handlers.get(name);
    if (handler !== undefined) interpreter.run(handler, fields);

    const { spec, input } = this.task;
    if (isStart && input.step === 0 && spec.initial[this.raft.id - 1]) this.adoptGivenState();
    this.advanceReads(recorder);
    this.offerSnapshot(recorder);
  }

  /** Calls `readsWaiting()` if any do. */
  private advanceReads(recorder?: PathRecorder): void {
    const handler = this.listing.handlers.get('readsWaiting');
    if (handler === undefined || countItems(this.get('reads')) === 0) return;
    new Interpreter(this.listing.functions, this, recorder).run(handler, []);
  }

  /** Calls `snapshotDue()` if this input has applied entries, the last snapshot is done and the log is long enough. */
  offerSnapshot(recorder?: PathRecorder): void {
    const handler = this.listing.handlers.get('snapshotDue');
    const lastApplied = this.applied.at(-1)?.index;
    if (handler === undefined || lastApplied === undefined) return;

    const { log, snapshot } = this.raft;
    if (snapshot !== null && snapshot.lastIndex > log.baseIndex) return;

    const { snapshotEntries, snapshotFactor } = this.task.context.config;
    const applied = lastApplied - log.baseIndex;
    const isDue = rules.snapshotSizeRule({
      applied,
      snapshotEntries,
      snapshotFactor,
      previousSize: snapshot?.data.size ?? 0,
    });
    if (!isDue) return;

    const hadWritten = this.written !== null;
    const sentCount = this.sent.length;
    new Interpreter(this.listing.functions, this, recorder).run(handler, []);
    this.writesLast = !hadWritten && this.sent.length === sentCount;
  }

  private declareVariables(interpreter: Interpreter): void {
    this.variables = getEngineVariables(this.listing);
    // The engine has already restored the snapshot, which is the program's job.
    if (this.listing.hasSnapshots) this.loadMachine(EMPTY_STATE_MACHINE);
    this.write('log', []);

    for (const { line, name, keys, value } of this.listing.variables) {
      const [key] = keys;
      this.line = line;
      const first = interpreter.evaluate(value);
      if (key === undefined) {
        this.write(name, first);
        continue;
      }

      const isByPeer = key.kind === 'name' && key.name === 'peer' && first !== null;
      const peers = isByPeer ? asList(this.read('peers') ?? null, 'peers') : [];
      this.write(
        name,
        createTable(
          checkItem(first),
          peers.map((peer) => [peer, first]),
        ),
      );
    }
    this.firstValues = new Map(this.variables);
  }

  /** The state that a scenario gives a server overrides what `start()` has set. */
  private adoptGivenState(): void {
    const { before, spec } = this.task;
    this.variables = withGivenState(this.variables, before, this.listing);
    this.replacedFrom = Infinity;
    this.written = null;
    this.hasReplacedLog = false;
    if (this.listing.hasSnapshots) this.loadMachine(before.machine);
    this.loadedMachine = null;

    if (before.raft.role === 'leader') {
      this.drawnUs = [];
      this.timers = [{ type: 'StartTimer', timer: HEARTBEAT_TIMER, delayUs: spec.heartbeatUs }];
    }
    this.actOnMajority();
  }

  /**
   * Lets the program act on a majority that it has not counted itself, since no later message may make it look. A
   * candidate counts its last vote again, so that its own condition decides whether it has won.
   */
  actOnMajority(): void {
    const { functions } = this.listing;
    const { role } = this.raft;
    if (role === 'follower') return;

    const definition = functions.get(COUNTING_FUNCTIONS[role]);
    if (definition === undefined) return;

    const interpreter = new Interpreter(functions, this);
    if (role === 'leader') return interpreter.run(definition, []);

    const votes = readServers(this.get('votes'))?.map(toHost) ?? [];
    const voter = votes.pop();
    if (voter === undefined) return;

    const answered = readServers(this.get('answered'))?.map(toHost) ?? [];
    const others = answered.filter((other) => other !== voter);
    this.write('votes', adoptValue('votes', this.get('votes'), votes));
    this.write('answered', adoptValue('answered', this.get('answered'), others));
    interpreter.run(definition, [voter, true]);
  }

  read(name: string): Value | undefined {
    const provided =
      PROVIDED_VALUES.get(name) ?? (this.task.spec.code === undefined ? READ_VALUES.get(name) : undefined);
    if (provided !== undefined) return provided(this);
    return name.startsWith(DISK_PREFIX) ? readFromDisk(this, name.slice(DISK_PREFIX.length)) : undefined;
  }

  call(call: Call, args: readonly Value[], details: Detail[] | undefined): Value {
    const provided = PROVIDED_FUNCTIONS.get(call.name) ?? READ_FUNCTIONS.get(call.name);
    assert(provided !== undefined, 'calls are checked before a program runs');

    const visitsItems = call.name !== 'len' && call.name !== '.get';
    if (visitsItems) for (const argument of args) this.budget.spend(countItems(argument));

    // The keywords of `disk.write` are the program's own names.
    const ordered = call.name === 'disk.write' ? args : orderArguments(call, args, provided.signatures);
    this.details = details;
    const result = provided.run(this, ordered as Arguments, call) ?? null;
    this.budget.spend(countItems(result));
    return result;
  }
}

const COUNTING_FUNCTIONS = { leader: 'advanceCommitIndex', candidate: 'countVote', 'pre-candidate': 'countPreVote' };
